// Examiner: goes the way to an ensemble step by step and says of each what it gave, how long it took and,
// where it fails, what to do. The port that the window's diagnosis rests on; tools/examine implements it.
#pragma once

#include "base/certificate.h"
#include "client/client.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace zk::ensemble {

// In the order in which they are gone. Those up to Word are gone for each server, but the tunnel; the others
// once.
enum class Step { Tunnel, Name, Tcp, Tls, Word, Session, Authentication, Read };
std::string_view name(Step step);

struct Finding {
    enum class Outcome {
        Fine,
        Doubtful, // it works, or may, and something is worth knowing
        Failed,
        Skipped, // not asked for, or what it rests on has failed
    };
    Step step = Step::Name;
    Outcome outcome = Outcome::Fine;
    std::string server; // "host:port"; empty: of the whole connection
    Duration took{0};
    Sentence result, advice;            // sentences; no advice where nothing is to be done
    std::vector<CertificateInfo> chain; // of Tls: what the server shows, accepted or not
};

class Examiner {
  public:
    virtual ~Examiner() = default;
    // Under way. Destroying it ends it, and nothing is told any more.
    class Examination {
      public:
        virtual ~Examination() = default;
    };
    // Both are called on a thread of the implementation's own; `done` once, after the last finding. Reads
    // only.
    virtual std::unique_ptr<Examination> examine(client::Options options,
                                                 std::function<void(const Finding&)> found,
                                                 std::function<void()> done) = 0;
    // What stands in a PEM or PKCS12 file, read here and now.
    virtual Result<std::vector<CertificateInfo>> certificatesIn(const KeyStore& store) = 0;
};

} // namespace zk::ensemble
