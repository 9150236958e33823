#include "ui/changes/models/value_check.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {

static std::optional<ValueProblem> firstExceptMask(const std::vector<ValueProblem>& problems) {
    const auto first = std::ranges::find_if(
        problems, [](const ValueProblem& problem) { return problem.kind != ValueProblem::Kind::Mask; });
    return first == problems.end() ? std::nullopt : std::optional(*first);
}

zk::plan::ValueCheck valueCheckFor(Session& session) {
    return [decode = contentDecoder(decoderFor(ZnodeEdits::of(session).choices()))](
               const std::string& path, const zk::Buffer* before, const zk::Buffer& after) {
        return zk::values::checkValue(path, before, after, decode);
    };
}

std::optional<ValueProblem> problemOfNewValue(const std::string& path, const zk::Buffer& bytes) {
    return firstExceptMask(zk::values::problemsOfValue(path, nullptr, bytes, {}));
}

std::optional<ValueProblem> problemOfEdit(const std::string& path, const ValueDocument& document,
                                          const std::string* typed, const zk::Buffer& base,
                                          const zk::Buffer& bytes, const ValueDecoder& decoder) {
    // A loaded file need not fit the editor's codecs. It then has no text, and is checked as in a review.
    const zk::values::Decode decode = contentDecoder(decoder);
    if (!document.isDecoded())
        return firstExceptMask(zk::values::problemsOfValue(path, &base, bytes, decode));

    const Reading& reading = document.reading();
    const auto textOf = [&](const zk::Buffer& value) {
        return value == document.raw() ? document.text() : ValueDocument(value, reading).text();
    };
    const std::string before = textOf(base),
                      after = typed != nullptr && reading.face != Face::Hex ? *typed : textOf(bytes);

    // The codec of a binary format has checked the text while encoding it.
    const Syntax syntax = reading.codecs.format == nullptr ? reading.syntax : Syntax::Plain;
    const zk::values::EditedText edited{before, after, syntax, document.raw() == base};
    return firstExceptMask(zk::values::problemsOfValue(path, &base, bytes, decode, edited));
}

QString notSavedText(const ValueProblem& problem, Syntax syntax) {
    if (problem.fault)
        return QCoreApplication::translate(
                   "Value", "Not saved: your edit breaks the %1 syntax. %2 Save again to write it anyway.")
            .arg(nameOf(syntax), sentenceOf(*problem.fault));
    return QCoreApplication::translate("Value", "Not saved. %1 Save again to write it anyway.")
        .arg(fromCore(problem.message));
}

} // namespace viv
