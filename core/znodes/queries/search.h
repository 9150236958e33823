// Searches a subtree by name, value and age. The search reads level by level with many requests in flight,
// and reports matches as it finds them. It can be cancelled, and never exceeds its limits. It resumes
// after a lost connection.
//
// Use it on the client's thread only.
#pragma once

#include "acts/failure.h"
#include "queries/name_index.h"
#include "queries/search_scope.h"
#include "subtrees/walk.h"
#include "writes/overwrite.h"

#include <set>

namespace zk::queries {

class Search : public std::enable_shared_from_this<Search> {
  public:
    // The excerpt to display if a name or value matches, and otherwise nothing. An error means that a part
    // which was not searched may match.
    using Excerpt = Result<std::optional<std::string>>;
    struct Query {
        std::string root = "/";
        bool names = true, values = false;
        std::size_t mostZnodes = 100'000;                // The limit on znodes to search.
        std::int64_t mostBytes = std::int64_t{64} << 20; // The limit on bytes of values to read.
        std::size_t mostHits = 10'000;
        // Searches a value. If it is null, `Look` is applied to the bytes.
        std::function<Excerpt(const std::string& path, const std::string& bytes)> matchValue = {};
        // If set, only znodes whose mtime is in this range match. Both are in milliseconds since 1970.
        std::optional<std::int64_t> modifiedSinceMs = {}, modifiedBeforeMs = {};
        // If true, `Look` is applied to a znode's path if its name does not match.
        bool matchesPaths = false;
        // If true, the search keeps the children of each znode for takeListings().
        bool reportsListings = false;
        // If this is not empty, only these subtrees of `root` are searched. They need not exist.
        std::vector<std::string> subtrees = {};
        // If set, it receives each value that has matched, on the client's thread.
        std::function<void(const std::string& path, const client::Data& value)> onValueMatch = {};

        bool limitsAge() const { return modifiedSinceMs || modifiedBeforeMs; }
        // Returns true if the search reads stats. A search for names alone is faster without them.
        bool readsStats() const { return values || limitsAge(); }
    };
    // Searches a name.
    using Look = std::function<Excerpt(std::string_view text)>;
    struct Hit {
        std::string path;
        bool inName = false;
        std::string excerpt; // The part of the value around the match. Empty if the name matched.
        std::optional<std::int64_t> modifiedMs = {};   // Empty if the stat was not read.
        std::optional<writes::Revision> revision = {}; // The state that matched. It is set with `modifiedMs`.
    };
    enum class Stage { Looking, Finished, Cancelled, Failed };
    // The limit that ended the search, if any.
    enum class Budget { Enough, Znodes, Bytes, Hits };
    // The progress of the search. A copy may be passed to other threads.
    struct Report {
        Stage stage = Stage::Looking;
        Budget budget = Budget::Enough;
        std::size_t znodes = 0; // The number of znodes that have been reached.
        std::int64_t bytes = 0; // The total size of the values read.
        std::optional<acts::Failure>
            problem; // It is set in the stage Failed, unless the connection was lost.
        SearchScope scope;

        // Returns the result of a search that has ended, with everything that it has not searched.
        Verdict verdict() const;
    };
    // The IDs of the verdict's omissions, in addition to those of SearchScope.
    static constexpr std::string_view kZnodeLimit = "znode-limit", kSizeLimit = "size-limit",
                                      kMatchLimit = "match-limit", kConnectionLost = "connection-lost";

    Search(Query query, Look look, scheduling::Stopped stopped)
        : query_(std::move(query)), look_(std::move(look)), stopped_(std::move(stopped)) {}
    void start(client::Client& client);

    const Report& report() const { return report_; }
    // Returns the matches that were found since the last call.
    std::vector<Hit> takeHits() { return std::exchange(fresh_, {}); }
    // Returns the listings that were read since the last call, if the query has `reportsListings`.
    std::vector<NameListing> takeListings() { return std::exchange(listings_, {}); }

  private:
    bool isOver();
    bool hasWantedAge(std::optional<std::int64_t> modifiedMs) const;
    bool wantsValue(const std::string& path);
    void valueRead(const std::string& path, const Result<client::Data>& data);
    void matchName(const std::string& path, const Result<client::Children>& children);
    void listed(const std::string& path, Result<client::Children>& children);
    void keepListing(const std::string& path, std::vector<std::string> names, NameListing::Kind kind);
    void refused(acts::OperationType operationType, const std::string& path, const Error& error);
    void lookAtValue(const std::string& path, const client::Data& data);
    void hit(Hit one);

    const Query query_;
    const Look look_;
    const scheduling::Stopped stopped_;
    Report report_;
    const client::Client* client_ = nullptr; // It is used only in its own callbacks.
    std::vector<Hit> fresh_;
    std::vector<NameListing> listings_;
    std::set<std::string> otherAge_; // The listed znodes whose values need not be read.
    std::size_t known_ = 1;          // The number of znodes searched or queued.
};

} // namespace zk::queries
