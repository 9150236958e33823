#include "ui/shell/models/shell_output.h"

#include "summary/secret_ranges.h"
#include "ui/value/models/value_display.h"

namespace viv {

using zk::summary::kMask;

ShellOutput maskedOutput(std::string_view path, std::string_view text, Shorten shorten) {
    const std::size_t secrets = zk::summary::secretRangesOfValue(path, text).size();
    if (secrets == 0) return {shorten(text)};

    const bool isWhole = zk::summary::isWholeValueSecret(path, text);
    return {isWhole ? shorten(kMask) : shorten(zk::summary::withoutSecrets(text)), shorten(text), secrets};
}

ShellOutput maskedOutput(const zk::shell::Outcome& outcome, const ValueDecoder& decode, Shorten shorten) {
    std::size_t secrets = 0;
    std::string masked(kMask);
    for (const auto& [path, bytes] : outcome.values) {
        const ValueDocument document = decode(bytes, path);
        const DisplayText text = searchableText(document);
        if (!text.hasSecret()) {
            // A codec can drop or relabel text that the stored bytes show.
            if (text.revealed != bytes) secrets += countSecrets(document, bytes);
            continue;
        }

        secrets += countSecrets(document, text.revealed);
        if (outcome.values.size() == 1 && outcome.out.starts_with(text.revealed + "\n"))
            masked = text.masked + outcome.out.substr(text.revealed.size());
    }

    if (secrets == 0) return {shorten(outcome.out)};
    return {shorten(masked), shorten(outcome.out), secrets};
}

} // namespace viv
