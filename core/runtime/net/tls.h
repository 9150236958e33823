// Tls: OpenSSL, and nothing of it outside tls*.cpp. A TlsContext holds one side's key, trust and rules; a
// TlsSession is TLS on one connection: bytes for a Wire underneath, plain bytes above. It never waits, keeps
// no socket and no thread, and frees its buffers while nothing is under way. Errors are sentences: what is
// wrong, with which file or peer, what to do.
//
// One loop's thread at a time.
#pragma once

#include "base/certificate.h"
#include "base/result.h"
#include "base/tls_options.h"
#include "net/background_read.h"

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace zk::net {

// The largest key store, trust store or password file that is read, in bytes.
inline constexpr std::uint64_t kKeyStoreLimit = 16 * 1024 * 1024;

class TlsContext {
  public:
    enum class Side { Server, Client };
    // Reads the stores. A client without a trust store trusts the system's authorities. Messages name
    // the configuration keys with `keyPrefix`, which is "ssl.quorum" between servers.
    static Result<std::shared_ptr<const TlsContext>> make(const TlsOptions& options, Side side,
                                                          const std::string& keyPrefix = "ssl");

    const TlsOptions& options() const;
    Side side() const;
    // Returns a warning if Java could not use the trust store, or else an empty message.
    const Sentence& warning() const;

    struct Impl;
    explicit TlsContext(std::unique_ptr<Impl> impl);
    ~TlsContext();
    const Impl& impl() const { return *impl_; }

  private:
    std::unique_ptr<Impl> impl_;
};

// A context that is made anew once the files that it was made of have changed, where options.reload says so.
// What is connected stays as it is.
class TlsSource {
  public:
    static Result<std::unique_ptr<TlsSource>> open(const TlsOptions& options, TlsContext::Side side,
                                                   const std::string& keyPrefix = "ssl");
    // The context for the next connection. Where new files cannot be used the last good ones count on, and
    // `trouble` says so, once for each change of the files; where they can, `news` says that. `trouble` also
    // receives the warning of each context, when it is first used.
    std::shared_ptr<const TlsContext> context(Sentence& trouble, Sentence& news);

  private:
    using Stamp = std::vector<std::pair<std::filesystem::file_time_type, std::uintmax_t>>;
    struct Reloaded {
        Stamp stamp;
        std::optional<Result<std::shared_ptr<const TlsContext>>> context; // Empty if no file has changed.
    };
    TlsSource(const TlsOptions& options, TlsContext::Side side) : options_(options), side_(side) {}
    Stamp stamp() const;
    Reloaded reload() const;

    const TlsOptions options_;
    const TlsContext::Side side_;
    Stamp stamp_;
    std::shared_ptr<const TlsContext> context_;
    bool isUsed_ = false;
    BackgroundRead<Reloaded> reloading_; // It is last, because its thread reads the other members.
};

// Who is at the other end of a TLS connection.
struct TlsPeer {
    bool hasCertificate = false;
    std::string subject;  // of its certificate, as Java writes a name after RFC 2253: "CN=a,O=b"
    std::string protocol; // "TLSv1.3"
    std::string cipher;
};

// The cause of a failed TLS handshake, for callers that give their own advice.
enum class TlsFault {
    Other,
    UntrustedIssuer, // The peer's certificate is not signed by a trusted authority.
    WrongHost,       // The peer's certificate does not match the host name.
    OutsideValidity, // The peer's certificate has expired or is not yet valid.
    OwnCertificate,  // The peer requires a certificate from this side, or rejects it.
    Closed,          // The peer closed the connection without giving a reason.
};

class TlsSession {
  public:
    // What carries the bytes. Gives how many, or an error; would_block where it has to wait.
    class Wire {
      public:
        virtual ~Wire() = default;
        virtual std::size_t receive(char* into, std::size_t room, boost::system::error_code& error) = 0;
        virtual std::size_t transmit(const char* bytes, std::size_t size,
                                     boost::system::error_code& error) = 0;
    };
    enum class Step { Done, WantsRead, WantsWrite, Closed, Failed };

    // `host`: a client's, whom it called; the certificate must be made out to it. `shown`, where it is not
    // null, is filled with the certificates that the other side shows, accepted or not.
    TlsSession(std::shared_ptr<const TlsContext> context, Wire& wire, const std::string& host,
               std::shared_ptr<std::vector<CertificateInfo>> shown = nullptr);
    ~TlsSession();
    TlsSession(const TlsSession&) = delete;
    TlsSession& operator=(const TlsSession&) = delete;

    Step handshake();
    Step read(char* into, std::size_t room, std::size_t& size);
    // Takes bytes off the front as long as the wire does. After Wants... come with the same bytes at the
    // front.
    Step write(std::string_view bytes, std::size_t& size);
    // Says goodbye, where the wire takes it at once.
    void goodbye();

    TlsPeer peer() const;
    // Returns the peer's certificate. All fields are empty if the peer sent none.
    CertificateInfo peerCertificate() const;
    // Returns true if the peer's certificate is valid for this host name or IP address. As in Apache's
    // ZKHostnameVerifier, the common name counts only if there is no alternative name of either kind.
    bool peerMatches(const std::string& host) const;
    // After Failed, and after Closed within the handshake: the sentence.
    const Sentence& fault() const { return fault_; }
    TlsFault faultKind() const { return faultKind_; }
    // Returns true once read() has returned data, which proves that the peer has accepted the handshake.
    bool hasReceivedData() const { return hasReceivedData_; }

  private:
    struct Impl;
    Step outcome(int result);
    Sentence sentence() const;

    std::unique_ptr<Impl> impl_;
    Sentence fault_;
    TlsFault faultKind_ = TlsFault::Other;
    bool hasReceivedData_ = false;
};

// Returns the certificates in a PEM or PKCS12 file. It fails like TlsContext::make(), and the error code is
// errc::permission_denied if the password is missing or wrong.
Result<std::vector<CertificateInfo>> certificatesIn(const KeyStore& store);

// Returns true if the text is an IPv4 or IPv6 address.
bool isIpAddress(const std::string& host);

// The first byte of every TLS connection.
inline constexpr char kTlsHandshakeByte = 0x16;

} // namespace zk::net
