#include "sasl/kerberos.h"

#include "base/characters.h"
#include "sasl/mechanism.h"
#include "sasl/names.h"

namespace zk::sasl {

namespace {

// The offer and the choice of a security layer: a bit mask in which 1 is "none", and a 24-bit buffer size.
constexpr std::string_view kNoLayer{"\x01\0\0\0", 4};

Error layerError() {
    return Error{Errc::Malformed,
                 Core::tr("The peer requires a SASL security layer, which ZooKeeper does not support. Set "
                          "its quality of protection to \"auth\", and use TLS for encryption.")};
}

Result<Token> asToken(const Result<std::string>& bytes) {
    if (!bytes) return bytes.error();
    return Token(*bytes);
}

Result<std::string> servicePrincipal(const Target& target) {
    std::string text = target.principal.empty() ? target.protocol + "/_HOST" : target.principal;
    const auto parts = parsePrincipal(text);
    if (!parts) return Error{Errc::WrongPrincipal, parts.error().detail};
    if (parts->host != "_HOST") return text;
    std::string host = lowered(target.canonicalizeHost ? canonicalHost(target.host) : target.host);
    if (host.ends_with('.')) host.pop_back();
    // A name from DNS must not be able to choose the realm.
    if (host.empty() || host.find_first_of("/@\\") != std::string::npos)
        return Error{Errc::WrongPrincipal,
                     Core::tr("\"%1\" is not a valid host name for a Kerberos principal.", printable(host))};
    return text.replace(parts->name.size() + 1, parts->host.size(), host);
}

class KerberosClient final : public CheckedExchange {
  public:
    KerberosClient(SaslLogin login, Target target) : login_(std::move(login)), target_(std::move(target)) {}
    bool mayBlock() const override { return true; }
    bool mayContactKdc() const override { return !context_; }
    std::string requestedService() const override { return printable(service_); }

  private:
    Result<Token> advance(std::string_view token, int round) override {
        if (round == 0) {
            const auto server = servicePrincipal(target_);
            if (!server) return server.error();
            service_ = *server;
            auto opened = openInitiator(login_, service_);
            if (!opened) return opened.error();
            context_ = std::move(*opened);
            return asToken(context_->establish({}));
        }

        if (token.empty())
            return Error{Errc::ServerNotProven, Core::tr("The server did not respond to the Kerberos ticket. "
                                                         "Check that the server uses Kerberos.")};
        if (!context_->isEstablished()) return asToken(context_->establish(token));

        const auto offer = context_->unwrap(token);
        if (!offer) return offer.error();
        if (offer->size() != kNoLayer.size() || (offer->front() & kNoLayer[0]) == 0) return layerError();

        // Without an authorisation name after the choice, the server uses the authenticated principal.
        auto choice = asToken(context_->wrap(kNoLayer));
        if (choice) complete();
        return choice;
    }

    SaslLogin login_;
    Target target_;
    std::string service_;
    std::unique_ptr<KerberosContext> context_;
};

class KerberosServer final : public CheckedExchange {
  public:
    explicit KerberosServer(SaslLogin login) : login_(std::move(login)) {}
    bool mayBlock() const override { return true; }

  private:
    Result<Token> advance(std::string_view token, int round) override {
        if (round == 0) return acceptTicket(token);
        if (offered_) return acceptChoice(token);
        if (!token.empty())
            return Error{Errc::Malformed, Core::tr("The client sent an unexpected Kerberos token.")};
        return offer();
    }

    Result<Token> acceptTicket(std::string_view token) {
        // This also keeps SPNEGO and the library's other mechanisms out of a peer's reach.
        if (!isKerberosToken(token))
            return Error{Errc::Malformed,
                         Core::tr("This server uses Kerberos, but the client did not send a Kerberos ticket. "
                                  "Configure the same mechanism on both.")};

        auto opened = openAcceptor(login_);
        if (!opened) return opened.error();
        context_ = std::move(*opened);

        const auto reply = context_->establish(token);
        if (!reply) return reply.error();
        if (!context_->isEstablished())
            return Error{Errc::Malformed, Core::tr("The client sent an unexpected Kerberos token.")};
        if (context_->client().starts_with("WELLKNOWN/ANONYMOUS@"))
            return Error{Errc::Rejected, Core::tr("Anonymous Kerberos tickets are not accepted.")};

        // There is no reply if the client did not ask for mutual authentication. Java's does not.
        return reply->empty() ? offer() : asToken(reply);
    }

    Result<Token> offer() {
        offered_ = true;
        return asToken(context_->wrap(kNoLayer));
    }

    Result<Token> acceptChoice(std::string_view token) {
        const auto choice = context_->unwrap(token);
        if (!choice) return choice.error();
        if (choice->size() < kNoLayer.size() || choice->front() != kNoLayer[0]) return layerError();
        std::string requested = choice->substr(kNoLayer.size());
        if (!isUtf8(requested))
            return Error{Errc::Malformed, Core::tr("The client sent an unexpected Kerberos token.")};
        complete(context_->client(), std::move(requested));
        return Token();
    }

    SaslLogin login_;
    std::unique_ptr<KerberosContext> context_;
    bool offered_ = false;
};

Sentence kerberosAdvice(Errc kind, const std::string& server, const std::string& cause) {
    switch (kind) {
    case Errc::NoTicket:
        return Core::tr("There is no valid Kerberos ticket (%1). Run kinit, or use a keytab.", cause);
    case Errc::WrongPrincipal:
        return Core::tr("The KDC has no ticket for the service principal %1 (%2). Connect with the host name "
                        "that is in the server's principal, or specify that principal.",
                        server, cause);
    case Errc::ClockSkew:
        return Core::tr("The clocks of the client, the server and the KDC differ too much (%1). Synchronise "
                        "them, for example with NTP.",
                        cause);
    case Errc::KdcUnreachable:
        return Core::tr("The Kerberos KDC cannot be reached (%1). Check the network, the realm's name and "
                        "its entry in krb5.conf.",
                        cause);
    case Errc::ServerNotProven:
        return Core::tr("The server did not prove that it is %1 (%2). Check that the address belongs to the "
                        "right server.",
                        server, cause);
    case Errc::Malformed: return Core::tr("The peer sent an invalid Kerberos token (%1).", cause);
    default: return Core::tr("Kerberos authentication failed (%1).", cause);
    }
}

} // namespace

std::unique_ptr<Exchange> initiateKerberos(const SaslLogin& login, const Target& target) {
    return std::make_unique<KerberosClient>(login, target);
}

std::unique_ptr<Exchange> acceptKerberos(const SaslLogin& login) {
    return std::make_unique<KerberosServer>(login);
}

Result<void> checkKerberosAcceptor(const SaslLogin& login) {
    if (const auto opened = openAcceptor(login); !opened) return opened.error();
    return {};
}

Error kerberosError(Errc kind, const std::string& server, std::string_view cause) {
    return Error{kind, kerberosAdvice(kind, printable(server), printable(cause))};
}

} // namespace zk::sasl
