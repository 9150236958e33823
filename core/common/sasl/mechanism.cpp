#include "sasl/mechanism.h"

#include "base/bytes.h"
#include "base/error_category.h"

namespace zk::sasl {

const boost::system::error_category& saslCategory() {
    static const ErrorCategory category("zk.sasl",
                                        [](int) { return Core::tr("SASL authentication failed."); });
    return category;
}

Result<Token> CheckedExchange::step(std::string_view token) {
    if (failed_ || complete_)
        return Error{Errc::Malformed, Core::tr("A SASL token arrived after the exchange had ended.")};
    failed_ = true;
    if (token.size() > kTokenLimit)
        return Error{Errc::Malformed,
                     Core::tr("The SASL token has %1 bytes. The limit is %2.", token.size(), kTokenLimit)};
    auto result = advance(token, round_++);
    failed_ = !result;
    return result;
}

void CheckedExchange::complete(std::string authenticated, std::string requested) {
    complete_ = true;
    authenticated_ = std::move(authenticated);
    requested_ = std::move(requested);
}

bool isKerberosToken(std::string_view token) {
    if (token.size() < 2 || token[0] != '\x60') return false;
    // The length is in DER's short form, or in its long form with up to three bytes.
    std::size_t length = static_cast<unsigned char>(token[1]), header = 2;
    if (length >= 0x80) {
        header += length - 0x80;
        if (header > 5 || header > token.size()) return false;
        length = 0;
        for (const char byte : token.substr(2, header - 2))
            length = length << 8 | static_cast<unsigned char>(byte);
    }
    token.remove_prefix(header);
    if (token.size() != length) return false;
    return token.starts_with("\x06\x09\x2a\x86\x48\x86\xf7\x12\x01\x02\x02"); // 1.2.840.113554.1.2.2
}

std::string printable(std::string_view text) {
    return withoutControls(shortened(text, 300));
}

} // namespace zk::sasl
