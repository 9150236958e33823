#include "summary/cells.h"

#include "acts/znode_kind.h"
#include "formats/znode_text.h"
#include "summary/secrets.h"

namespace zk::summary {

Cell textCell(std::string_view text, Tone tone) {
    if (text.empty()) return {};
    // Text is cut before it is masked, to bound the work. A cut URL could lose the @ that marks its password,
    // so much more is masked than is shown.
    const std::string whole = shortened(text, kMaxPreviewBytes), masked = withoutSecrets(whole);
    if (!formats::isPlainText(masked)) return {Cell::Type::Bytes, static_cast<std::int64_t>(text.size())};
    const auto displayed = [](const std::string& each) {
        return Sentence::data(withoutControls(shortened(each, kMaxCellBytes)));
    };
    Cell cell = statusCell(displayed(masked), tone);
    if (masked != whole && formats::isPlainText(whole)) cell.revealed = displayed(whole);
    return cell;
}

Cell numberCell(Cell::Type type, std::optional<std::int64_t> number) {
    return number ? Cell{type, *number} : unknownCell();
}

Cell countCell(std::size_t count, bool complete, Tone tone) {
    if (!complete && count == 0) return unknownCell();
    return {complete ? Cell::Type::Count : Cell::Type::AtLeast,
            static_cast<std::int64_t>(count),
            {},
            count > 0 ? tone : Tone::Normal};
}

Cell childCountCell(const Read<jute::Stat>& stat) {
    return countCell(stat ? static_cast<std::size_t>(stat->numChildren) : 0, stat.known());
}

Cell createdCell(const Read<jute::Stat>& stat) {
    if (!stat) return stat.missing() ? Cell() : unknownCell();
    return stat->ctime == 0 ? Cell() : Cell{Cell::Type::Age, stat->ctime};
}

Cell sessionCell(const Read<jute::Stat>& stat) {
    if (!stat) return stat.missing() ? Cell() : unknownCell();
    return acts::isEphemeral(*stat) ? Cell{Cell::Type::Session, stat->ephemeralOwner} : Cell();
}

Cell previewCell(Reader& reader, const std::string& path, std::string_view (*unwrap)(std::string_view)) {
    const auto stat = reader.stat(path);
    if (!stat) return unknownCell();
    if (static_cast<std::size_t>(stat->dataLength) > kMaxPreviewBytes)
        return {Cell::Type::Bytes, stat->dataLength};
    const auto value = reader.value(path);
    if (!value) return unknownCell();
    return textCell(unwrap != nullptr ? unwrap(*value) : std::string_view(*value));
}

} // namespace zk::summary
