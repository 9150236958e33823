#include "values/replacement.h"

#include "base/characters.h"
#include "queries/search_scope.h"
#include "subtrees/subtree_reading.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::values {
namespace {

// The content of a value, and the function that converts an edited text to the bytes to store.
struct EditableValue {
    Content content;
    std::function<Result<std::string>(const std::string& edited)> store;
};

Result<std::string> latin1FromUtf8(std::string_view text) {
    std::string bytes;
    while (!text.empty()) {
        const Character character = firstCharacter(text);
        if (character.code > 0xFF)
            return Error{Errc::Malformed,
                         Core::tr("the value is in ISO-8859-1, which lacks the character %1.",
                                  std::string(text.substr(0, character.bytes)))};
        bytes += static_cast<char>(character.code);
        text.remove_prefix(character.bytes);
    }
    return bytes;
}

// Such a text needs neither a conversion of its encoding or line endings, nor escapes.
bool isAsciiWithLineFeeds(std::string_view text) {
    return std::ranges::all_of(text, [](char each) { return (each >= ' ' && each <= '~') || each == '\n'; });
}

// Uses the codecs that every program has. `bytes` must outlive the result.
EditableValue openWithoutCodecs(const std::string& path, const std::string& bytes) {
    Unpacked value = unpack(bytes);
    const bool isLatin1 = !value.content.isText && isLatin1Properties(value.content.bytes, path);
    if (isLatin1) value.content = {utf8FromLatin1(value.content.bytes), true};

    const auto store = [&bytes, isLatin1, packing = value.packing, mark = std::string(value.byteOrderMark)](
                           const std::string& edited) -> Result<std::string> {
        if (unknownTrailerBytes(bytes, packing) > 0)
            return Error{Errc::Malformed, Core::tr("More data follows the compressed stream.")};

        const Result<std::string> encoded = isLatin1 ? latin1FromUtf8(edited) : mark + edited;
        if (!encoded) return encoded.error();
        return packed(*encoded, packing, bytes);
    };
    return {std::move(value.content), store};
}

// Computes the new value of each znode, and records what it skips.
struct ValueRewriter {
    const matching::Replacer& replacer;
    const ReplaceOptions& options;
    std::vector<subtrees::Omission>& omissions;
    queries::SearchScope& scope;
    SlowMatches slowMatches = {};
    std::size_t keptMatches = 0; // These were not replaced, to protect a secret.

    // Returns the znode's new bytes, or null if it is not to be written. Fails if the pattern is too slow to
    // continue.
    Result<Buffer> rewrite(const acts::Image& znode) {
        if (!znode.bytes || znode.bytes->empty()) {
            ++scope.searched;
            return Buffer();
        }

        const Result<bool> hasMatch = search(znode);
        if (!hasMatch && slowMatches.add(znode.bytes->size())) return hasMatch.error();
        if (!hasMatch) return omitUnsearched(znode, hasMatch.error().sentence(), false);
        if (!*hasMatch) return Buffer();

        ++scope.searched;
        return rewriteMatches(znode, open(znode));
    }

    // Returns true if a search would find the value. Otherwise it records how much of it was searched.
    Result<bool> search(const acts::Image& znode) const {
        Content content =
            contentOf(znode.path, znode.bytes.value(), options.encode ? options.decode : Decode());
        if (!content.isText && isLatin1Properties(content.bytes, znode.path))
            content = {utf8FromLatin1(content.bytes), true};
        const TextTest matches = [this](std::string_view text) { return replacer.matcher().matches(text); };

        Result<bool> result = testUnescaped(content.bytes, matches);
        if (result && !*result && content.isText)
            if (const auto json = displayedJson(content.bytes, options.layouts))
                result = testUnescaped(json->text, matches);
        if (!result || *result) return result;

        if (content.problem)
            omitUnsearched(znode, content.problem, true);
        else if (!content.isText)
            omitUnsearched(znode, Core::tr("it cannot be decoded as text."), true);
        else
            ++scope.searched;
        return false;
    }

    Result<Buffer> rewriteMatches(const acts::Image& znode, const EditableValue& value) {
        const std::string& text = value.content.bytes;
        if (!value.content.isText)
            return omitMatch(znode, Core::tr("it contains a match, but cannot be decoded as text."));

        const Result<TextReplacement> replaced =
            replaceInText(text, znode.path, replacer, options.layouts, options.secrets);
        if (!replaced && slowMatches.add(text.size())) return replaced.error();
        if (!replaced) return omitMatch(znode, replaced.error().sentence());
        if (replaced->isIncomplete)
            return omitMatch(znode,
                             Core::tr("a match contains escape sequences. Replace its escaped form first."));

        keptMatches += replaced->inSecrets;
        scope.matches += replaced->inSecrets;
        if (replaced->harmsSecret) {
            keptMatches += replaced->count;
            scope.matches += replaced->count;
            omissions.push_back({znode.path, Core::tr("the replacement would unmask or alter a secret.")});
            return Buffer();
        }

        Result<std::string> bytes =
            replaced->text == text ? znode.bytes.value() : value.store(replaced->text);
        if (!bytes) return omitMatch(znode, bytes.error().sentence());

        scope.matches += replaced->count;
        if (replaced->text == text) return Buffer();
        if (options.changed) options.changed(znode.path, text, replaced->text);
        return Buffer(std::move(*bytes));
    }

    // The value is decoded even if it looks like text, because a codec rule may apply to it. No codec stores
    // another text as a JSON object in ASCII.
    EditableValue open(const acts::Image& znode) const {
        const std::string& bytes = znode.bytes.value();
        if (!options.decode || !options.encode) return openWithoutCodecs(znode.path, bytes);

        const bool isAsciiObject = bytes.starts_with("{\"") && isAsciiWithLineFeeds(bytes);
        Content content = isAsciiObject ? Content{bytes, true} : options.decode(znode.path, bytes);
        if (!content.isText || content.problem) return openWithoutCodecs(znode.path, bytes);
        const bool isVerbatim = content.bytes == znode.bytes && isAsciiWithLineFeeds(content.bytes);
        return {std::move(content),
                [this, &znode, isVerbatim](const std::string& edited) -> Result<std::string> {
                    // In viv, each call of the encoder is a round trip to another process.
                    if (isVerbatim && isAsciiWithLineFeeds(edited)) return edited;
                    return options.encode(znode.path, *znode.bytes, edited);
                }};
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
    ValueRewriter rewriter{replacer, options, request.omissions, scope};

    plan::WantedZnodes writes;
    std::int64_t totalBytes = 0;
    for (acts::Image& znode : source.znodes) {
        if (scheduling::isStopped(options.stopped)) return acts::cancellation().error;
        Result<Buffer> rewritten = rewriter.rewrite(znode);
        if (!rewritten) return rewritten.error();

        Buffer bytes = std::move(*rewritten);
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

    Verdict verdict = scope.verdict();
    if (rewriter.keptMatches > 0)
        verdict.omit(
            {std::string(kSecretsOmission),
             Core::tr("%1 {match is|matches are} left unchanged to protect secrets.", rewriter.keptMatches),
             Core::tr("To replace text in secrets too, add --secrets.")});
    return SubtreeReplacement{std::move(request), std::move(verdict)};
}

} // namespace zk::values
