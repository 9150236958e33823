#include "undo/confidential.h"

#include "base/base64.h"
#include "subtrees/subtree_reading.h"
#include "subtrees/walk.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "values/content.h"

#include <algorithm>

namespace zk::undo {
namespace {

constexpr std::size_t kLongestNumberBytes = 8;

bool hasCredential(const jute::Acl& entry) {
    const bool mayHavePassword = entry.id.scheme == "digest" || entry.id.scheme == "auth";
    return mayHavePassword && entry.id.id.find(':') != std::string::npos && !acts::isHiddenDigest(entry);
}

// A codec rule can make the console decode a value as Base64, and mask the result.
bool hasSecretInBase64(std::string text) {
    std::erase_if(text, [](char each) { return each == '\r' || each == '\n'; });
    const std::optional<std::string> decoded = fromBase64(text);
    return decoded && hasSecret(values::unpack(*decoded).content.bytes);
}

bool mayHaveSecret(const std::string& path, const std::string& value) {
    if (summary::isSecretZnode(path)) return !summary::isFlagValue(value);
    if (summary::isWholeValueSecret(path, value)) return true;

    values::Content content = values::contentOf(path, value, nullptr);
    if (!content.isText || content.problem) return value.size() > kLongestNumberBytes;
    return hasSecret(content.bytes) || hasSecretInBase64(std::move(content.bytes));
}

bool isConfidentialState(const std::string& path, const std::optional<plan::State>& state) {
    if (!state) return hasSecret(path);
    return isConfidential(path, state->value.value_or(Buffer()), state->acl.value_or(plan::Acl()));
}

bool isConfidentialIntent(const plan::Wanted& intent) {
    return isConfidential(intent.path, intent.value.value_or(Buffer()),
                          intent.acl ? *intent.acl : plan::Acl());
}

} // namespace

bool hasSecret(std::string_view text) {
    return summary::withoutSecrets(text) != text;
}

bool isConfidential(const std::string& path, const Buffer& value, const std::vector<jute::Acl>& acl) {
    if (std::ranges::any_of(acl, hasCredential) || hasSecret(path)) return true;
    if (!value || value->empty()) return false;
    return acl.empty() || !acts::letsEveryoneRead(acl) || mayHaveSecret(path, *value);
}

bool isConfidential(const acts::Image& image) {
    return isConfidential(image.path, image.bytes, image.acl);
}

bool isConfidential(const plan::Steps& steps) {
    return std::ranges::any_of(
        steps, [](const plan::Step& step) { return isConfidentialState(step.path, step.before); });
}

bool isConfidential(const LogRecord& record) {
    if (const auto* attempt = std::get_if<plan::Attempt>(&record))
        return isConfidentialState(attempt->path, attempt->before);
    if (const auto* intents = std::get_if<Intents>(&record))
        return std::ranges::any_of(intents->znodes, isConfidentialIntent);

    const auto* subtree = std::get_if<SubtreeAcl>(&record);
    return subtree != nullptr && std::ranges::any_of(subtree->acl, hasCredential);
}

void findConfidential(client::Client& client, std::vector<std::string> paths, plan::Parts parts,
                      scheduling::Stopped stopped, client::Callback<bool> done) {
    const auto found = std::make_shared<bool>(false);
    const auto examine = [found, parts](scheduling::BulkClient& bulk, const std::string& path,
                                        const client::Callback<void>& next) {
        const auto classify = [found, next](const Result<acts::Image>& image) {
            if (!image && client::is(image.error(), jute::ErrorCode::ConnectionLoss))
                return next(image.error());
            *found = *found || (image && isConfidential(*image));
            next({});
        };
        if (parts != plan::Parts::Acl) return subtrees::readImageOfUnknownSize(bulk, path, classify);

        bulk.getAcl(path, [path, classify](const Result<client::AclAndStat>& read) {
            if (!read) return classify(read.error());
            classify(acts::Image{path, {}, read->acl, read->stat});
        });
    };

    auto isOver = [found, stopped = std::move(stopped)] { return *found || (stopped && stopped()); };
    subtrees::forEach(client, std::move(paths), std::move(isOver), examine,
                      [found, done = std::move(done)](const Result<bool>& ended) {
                          if (!ended && !*found) return done(ended.error());
                          done(*found);
                      });
}

} // namespace zk::undo
