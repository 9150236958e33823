// The syntax of a JAAS file, and the meaning of its login modules. This header is private to the module.
//
// The syntax is that of Java's ConfigFile. A few things that Java rejects have only one meaning, and are
// accepted: values such as paths without quotation marks, "#" comments, and a missing ";" next to "}".
#pragma once

#include "sasl/jaas.h"

namespace zk::sasl {

struct JaasOption {
    std::string key, value; // Escapes are resolved. Properties are not.
    int line = 0;
    bool needsQuotes = false;  // True if Java would not read the value as it is written.
    bool hasOddEscape = false; // True if a backslash was probably meant literally, as in a Windows path.
};

struct JaasModule {
    std::string className;
    std::string flag; // The flag is in lower case: required, requisite, sufficient or optional.
    int line = 0;
    std::vector<JaasOption> options;
};

struct JaasEntry {
    std::string name;
    int line = 0;
    std::vector<JaasModule> modules;
};

// Parses decoded text. An error never quotes the text, because any word may be part of a password.
Result<std::vector<JaasEntry>> parseJaasSyntax(std::string_view text, const std::string& file);
// Returns true if Java reads the text as one word without quotation marks.
bool isJaasWord(std::string_view text);
// Puts the file and the line before a message.
Sentence atJaasLine(const std::string& file, int line, const Sentence& message);

// Combines the modules of a section into one login. The properties must already be expanded.
Result<SaslLogin> loginOf(const JaasEntry& entry, const std::string& file, std::vector<Sentence>& warnings);
// Returns the path in a "file:" URL. Any other text is returned unchanged.
std::string pathOfFileUrl(std::string_view location, bool decodePercent);

} // namespace zk::sasl
