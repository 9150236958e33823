// Declares the code that DIGEST-MD5 and GSSAPI share. This header is private to the module.
#pragma once

#include "base/characters.h"
#include "sasl/exchange.h"

namespace zk::sasl {

using Token = std::optional<std::string>;

// An exchange that enforces the size limit, and that fails every step after an error or after completion.
class CheckedExchange : public Exchange {
  public:
    Result<Token> step(std::string_view token) final;
    bool isComplete() const final { return complete_; }
    std::string authenticatedName() const final { return authenticated_; }
    std::string requestedName() const final { return requested_; }

  protected:
    // Processes a token. `round` counts the calls, starting at 0.
    virtual Result<Token> advance(std::string_view token, int round) = 0;
    // Marks the exchange as complete. Nothing may fail afterwards.
    void complete(std::string authenticated = {}, std::string requested = {});

  private:
    int round_ = 0;
    bool failed_ = false, complete_ = false;
    std::string authenticated_, requested_;
};

// Returns true if the token is the first one of a Kerberos exchange (RFC 4121, section 4.1).
bool isKerberosToken(std::string_view token);
// Returns text from a peer or a library in a form that is safe for a log: short, and on one line.
std::string printable(std::string_view text);

} // namespace zk::sasl
