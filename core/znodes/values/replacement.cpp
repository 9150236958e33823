#include "values/replacement.h"

#include "formats/escapes.h"
#include "queries/search_scope.h"
#include "subtrees/subtree_reading.h"
#include "syntax/check.h"
#include "syntax/json_text.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::values {
namespace {

using matching::ReplacedText;

// The content of a value, and the function that converts an edited text to the bytes to store.
struct EditableValue {
    Content content;
    std::function<Result<std::string>(const std::string& edited)> store;
};

// Uses the codecs that every program has. `bytes` must outlive the result.
EditableValue openWithoutCodecs(const std::string& bytes) {
    Unpacked value = unpack(bytes);
    const auto store = [&bytes, packing = value.packing, mark = std::string(value.byteOrderMark)](
                           const std::string& edited) -> Result<std::string> {
        if (unknownTrailerBytes(bytes, packing) == 0) return packed(mark + edited, packing, bytes);
        return Error{Errc::Malformed, Core::tr("More data follows the compressed stream.")};
    };
    return {std::move(value.content), store};
}

// Computes the new value of each znode, and records what it skips.
struct ValueRewriter {
    const matching::Replacer& replacer;
    const ReplaceOptions& options;
    std::vector<subtrees::Omission>& omissions;
    queries::SearchScope& scope;

    // Returns the znode's new bytes, or null if it is not to be written.
    Buffer rewrite(const acts::Image& znode) const {
        if (!znode.bytes || znode.bytes->empty()) {
            ++scope.searched;
            return {};
        }

        const Result<bool> hasMatch = search(znode);
        if (!hasMatch) return omitUnsearched(znode, hasMatch.error().sentence(), false);
        if (!*hasMatch) return {};

        ++scope.searched;
        return rewriteMatches(znode, open(znode));
    }

    // Returns true if a search would find the value. Otherwise it records how much of it was searched.
    Result<bool> search(const acts::Image& znode) const {
        const Content content =
            contentOf(znode.path, znode.bytes.value(), options.encode ? options.decode : Decode());
        const TextTest matches = [this](std::string_view text) { return replacer.matcher().matches(text); };

        Result<bool> result = testUnescaped(content.bytes, matches);
        if (result && !*result)
            if (const auto json = indented(content)) result = testUnescaped(json->indented, matches);
        if (!result || *result) return result;

        if (content.problem)
            omitUnsearched(znode, content.problem, true);
        else if (!content.isText)
            omitUnsearched(znode, Core::tr("it cannot be decoded as text."), true);
        else
            ++scope.searched;
        return false;
    }

    Buffer rewriteMatches(const acts::Image& znode, const EditableValue& value) const {
        const std::string& text = value.content.bytes;
        if (!value.content.isText)
            return omitMatch(znode, Core::tr("it contains a match, but cannot be decoded as text."));

        const Result<ReplacedText> replaced = replace(value.content);
        if (!replaced) return omitMatch(znode, replaced.error().sentence());
        if (hasEscapedMatch(value.content, replaced->count))
            return omitMatch(znode,
                             Core::tr("a match contains escape sequences. Replace its escaped form first."));

        Result<std::string> bytes =
            replaced->text == text ? znode.bytes.value() : value.store(replaced->text);
        if (!bytes) return omitMatch(znode, bytes.error().sentence());

        scope.matches += replaced->count;
        if (replaced->text == text) return {};
        if (options.changed) options.changed(znode.path, text, replaced->text);
        return std::move(*bytes);
    }

    // The value is decoded even if it looks like text, because a codec rule may apply to it.
    EditableValue open(const acts::Image& znode) const {
        if (!options.decode || !options.encode) return openWithoutCodecs(znode.bytes.value());

        Content content = options.decode(znode.path, znode.bytes.value());
        if (!content.isText || content.problem) return openWithoutCodecs(znode.bytes.value());
        return {std::move(content), [this, &znode](const std::string& edited) {
                    return options.encode(znode.path, *znode.bytes, edited);
                }};
    }

    std::optional<syntax::IndentedJson> indented(const Content& content) const {
        if (!content.isText || options.layouts == Layouts::Stored) return {};
        return syntax::indentLongLine(content.bytes);
    }

    // Prefers the indented text, as the editor does. An invalid result could not be stored on one line again,
    // so in that case the stored text is used if it has a match.
    Result<ReplacedText> replace(const Content& content) const {
        const std::optional<syntax::IndentedJson> json = indented(content);
        if (!json) return replacer.replace(content.bytes);

        Result<ReplacedText> displayed = replacer.replace(json->indented);
        if (!displayed) return displayed;
        if (displayed->count == 0 || !canParse(displayed->text, syntax::Syntax::Json)) {
            Result<ReplacedText> stored = replacer.replace(content.bytes);
            if (displayed->count == 0 || !stored || stored->count > 0) return stored;
        }

        displayed->text = json->line.store(displayed->text);
        return displayed;
    }

    // A search finds such a value, so it must not be ignored. The number of matches of a regular expression
    // is not comparable, because unescaping adds line breaks.
    bool hasEscapedMatch(const Content& content, std::size_t replacedCount) const {
        if (replacer.matcher().pattern().isRegex && replacedCount > 0) return false;

        const auto hasMoreMatches = [&](std::string_view form) {
            if (form.size() == content.bytes.size()) return false; // This is the stored text itself.
            const auto found = replacer.matcher().findAll(form, replacedCount + 1);
            return found && found->size() > replacedCount;
        };
        const std::optional<syntax::IndentedJson> json =
            replacedCount == 0 ? indented(content) : std::nullopt;
        return formats::matchesValue(content.bytes, hasMoreMatches) ||
               (json && formats::matchesValue(json->indented, hasMoreMatches));
    }

    Buffer omitMatch(const acts::Image& znode, const Sentence& reason) const {
        ++scope.matches;
        omissions.push_back({znode.path, reason});
        return {};
    }

    Buffer omitUnsearched(const acts::Image& znode, const Sentence& reason, bool expected) const {
        scope.unreadable.add(znode.path, reason);
        omissions.push_back({znode.path, reason, expected});
        return {};
    }
};

// Returns a scope that lists what could not be read.
queries::SearchScope scopeOfReading(const subtrees::SubtreeContents& source) {
    queries::SearchScope scope;
    scope.ephemerals = source.ephemerals;
    for (const acts::Failure& failure : source.unread) {
        const bool isProtected = client::is(failure.error, jute::ErrorCode::NoAuth);
        (isProtected ? scope.protectedSubtrees : scope.unreadable)
            .add(failure.path, failure.error.sentence());
    }
    return scope;
}

} // namespace

Result<SubtreeReplacement> replaceInSubtrees(subtrees::SubtreeContents source,
                                             const matching::Replacer& replacer,
                                             const ReplaceOptions& options) {
    queries::SearchScope scope = scopeOfReading(source);
    plan::WriteRequest request;
    request.omissions = std::move(source.omissions);
    const ValueRewriter rewriter{replacer, options, request.omissions, scope};

    plan::WantedZnodes writes;
    std::int64_t totalBytes = 0;
    for (acts::Image& znode : source.znodes) {
        if (scheduling::isStopped(options.stopped)) return acts::cancellation().error;
        Buffer bytes = rewriter.rewrite(znode);
        znode.bytes.reset();
        if (!bytes) continue;

        totalBytes += static_cast<std::int64_t>(bytes->size());
        if (totalBytes > subtrees::kMaxReadBytes)
            return acts::tooLarge(Core::tr("The new values total more than %1 MiB. Choose a smaller subtree.",
                                           subtrees::kMaxReadBytes >> 20));

        // The origin shows that a sequential name belongs to the same znode. No counter has to be advanced.
        writes.push_back(
            {.path = znode.path,
             .value = std::move(bytes),
             .parentCounter = 0,
             .origin = plan::Identity{znode.stat.czxid, znode.stat.ctime},
             .expected = plan::unchangedSince(writes::revisionOf(znode.stat), plan::Goal::Write)});
    }

    std::ranges::sort(request.omissions, tree::inTreeOrder, &subtrees::Omission::path);
    request.znodes = std::make_shared<const plan::WantedZnodes>(std::move(writes));
    return SubtreeReplacement{std::move(request), scope.verdict()};
}

} // namespace zk::values
