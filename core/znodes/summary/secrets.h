// Hides credentials in the text of summaries and values. The functions may be called on any thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace zk::summary {

inline constexpr std::string_view kMask = "***";

// Replaces secrets with kMask: passwords in URLs, private keys in PEM format, and the values of settings with
// a name such as "ssl.key.password" or "accessKey", in JSON, XML, YAML, properties, JAAS and protobuf text.
// It also masks Chinese names, generated values of names such as "stripe_key", and well-known tokens.
// The lines keep their numbers. If a secret is in URL-encoded text, its line is decoded. Text without a
// secret is returned unchanged. The result is only for display, and must never be written to a znode.
// Secrets are also recognised through escape sequences (formats/escapes.h), which remain in the other text.
std::string withoutSecrets(std::string_view text);

// Returns the number, from 1, of the first line that has kMask in place of a secret or as the whole text.
// Such text was probably copied from a masked value. Returns nothing if there is no such line.
std::optional<std::size_t> firstMaskedLine(std::string_view text);

// Returns true if the znode has the name of a secret, as /config/db.password has. Its whole value is then a
// secret, unless it is a flag.
bool isSecretZnode(std::string_view path);
// Returns true for "true", "false" and "null", which are never masked.
bool isFlagValue(std::string_view value);

// Holds a text in both forms that a view needs. Mask a value before cutting it, because a part of a secret
// may not be recognisable.
struct DisplayText {
    DisplayText() = default;
    // These conversions are implicit, so that any string that is passed to a view is masked.
    DisplayText(std::string text) : revealed(std::move(text)), masked(withoutSecrets(revealed)) {}
    DisplayText(const char* text) : DisplayText(std::string(text)) {}
    DisplayText(std::string text, std::string maskedText)
        : revealed(std::move(text)), masked(std::move(maskedText)) {}

    bool hasSecret() const { return masked != revealed; }
    bool operator==(const DisplayText&) const = default;

    std::string revealed;
    std::string masked; // Has the same number of lines as `revealed`, or is only kMask.
};

} // namespace zk::summary
