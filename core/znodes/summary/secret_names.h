// Decides from the name of a setting whether it holds a secret. The functions may be called on any thread.
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace zk::summary {

// What a name implies about its value.
enum class Secrecy {
    None,
    IfGenerated, // A name such as "stripe_key" also labels IDs, so only a random-looking value is a secret.
    Possible,    // A name such as "auth" also labels sections and modes, so the value decides.
    Certain,
};

// Classifies a name such as "ssl.key.password", "accessKey" or "DB_PASS".
Secrecy secrecyOf(std::string_view name);
// Returns true if a mapping, table or element with this name, such as "api_keys", has secrets as its entries.
bool namesListOfSecrets(std::string_view name);
// Classifies the name of such an entry.
Secrecy secrecyOfEntry(std::string_view name);
// Returns true if this is a secret when it is the value of a name with that secrecy.
bool isSecretValue(std::string_view value, Secrecy secrecy);

// Returns the length of the prefix, such as "sk_live_", if the word starts like a token of a well-known
// service. Otherwise returns 0.
std::size_t tokenPrefixLength(std::string_view word);

// Returns the text with its Chinese words for a secret in English, or nothing if it has none. Other Chinese
// characters become letters, so that they are part of a name. Every byte keeps its offset.
std::optional<std::string> withEnglishSecretWords(std::string_view text);

// Returns true if the name is an English word such as "password", which may also appear in a sentence.
bool isProseWord(std::string_view name);
// Returns true if a name of the form user_NAME is an attribute such as user_id, and not a user of JAAS.
bool isUserAttribute(std::string_view name);

// Returns "count" for "maxTokenCount", "token.count" and "TOKEN_COUNT".
std::string lastWordOf(std::string_view name);
// Returns the rest of the name after its last secret word, in lower case and without separators. Returns
// nothing if the name has no such word.
std::optional<std::string> afterSecretWord(std::string_view name);

// Returns true if the character can be part of a name.
inline bool isSettingCharacter(char each) {
    return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') || (each >= '0' && each <= '9') ||
           each == '.' || each == '_' || each == '-';
}

// Returns true if the list contains the word.
inline bool isOneOf(std::string_view word, std::span<const std::string_view> words) {
    return std::ranges::find(words, word) != words.end();
}

} // namespace zk::summary
