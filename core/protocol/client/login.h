// Login is the client's side of one SASL authentication on one connection. It decides what follows each step
// of the exchange and each reply of the server, and explains failures. It performs no I/O. Use it on one
// thread.
//
// The client sends each token in a request with OpCode::Sasl, and the reply carries the server's token. The
// mechanism is not negotiated, and the server does not report why it rejects a token. The cause follows from
// the round in which it does so (see Apache's ZooKeeperServer.processSasl).
#pragma once

#include "client/client.h"
#include "sasl/exchange.h"

#include <variant>

namespace zk::client {

// The size limit of a reply during the login, in bytes: a header, a length and a token.
inline constexpr std::size_t kLoginReplyLimit = 16 + 4 + sasl::kTokenLimit;

// Returns the service to which a client with these options logs in on `server`. The host is the one in the
// connect string, never the local end of a tunnel or a proxy. If a tunnel leads to "localhost", it is the SSH
// host. Precondition: options.sasl is set.
sasl::Target loginTarget(const Options& options, const Address& server);

// A step of an exchange that may block. The driver runs it on another thread.
struct LoginStep {
    std::shared_ptr<sasl::Exchange> exchange;
    std::string token;
};

class Login {
  public:
    // The caller must send a request with OpCode::Sasl and this body, and pass the reply to replied().
    struct Send {
        std::string body;
    };
    struct Succeeded {};
    struct Failed {
        AuthProblem problem = AuthProblem::None; // None if another connection may succeed.
        Sentence why;                            // The message names the server, the cause and the remedy.
    };
    // After a LoginStep, call stepped(). After Succeeded or Failed, the object must not be used.
    using Next = std::variant<LoginStep, Send, Succeeded, Failed>;

    Login(const SaslLogin& login, const sasl::Target& target, const Address& server);

    Next start() { return step({}); }
    // `isComplete` is Exchange::isComplete() after the step.
    Next stepped(const Result<std::optional<std::string>>& token, bool isComplete);
    Next replied(jute::ErrorCode err, std::string_view body);
    // Returns the failure for a server that has no SASL.
    Failed unsupported() const;

  private:
    Next step(std::string token);
    Failed rejected() const;

    const std::shared_ptr<sasl::Exchange> exchange_;
    const bool isDigest_;
    const std::string user_, server_;
    int sent_ = 0;            // The number of tokens that have been sent.
    bool isComplete_ = false; // If true, only the server's confirmation is missing.
};

} // namespace zk::client
