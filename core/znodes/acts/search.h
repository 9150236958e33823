// Searches a subtree by name, value or both. The search reads level by level with many requests in flight,
// and reports matches as it finds them. It can be cancelled, and never exceeds its limits. It resumes
// after a lost connection.
//
// Use it on the client's thread only.
#pragma once

#include "acts/failure.h"
#include "acts/walk.h"

namespace zk::acts {

class Search : public std::enable_shared_from_this<Search> {
  public:
    struct Query {
        std::string root = "/";
        bool names = true, values = false;
        std::size_t mostZnodes = 100'000;                // The limit on znodes to search.
        std::int64_t mostBytes = std::int64_t{64} << 20; // The limit on bytes of values to read.
        std::size_t mostHits = 10'000;
        // Returns the excerpt to display if a value matches. If it is null, `Look` is applied to the bytes.
        std::function<std::optional<std::string>(const std::string& path, const std::string& bytes)>
            matchValue = {};
    };
    // Returns the excerpt to display if the text matches, and nothing otherwise.
    using Look = std::function<std::optional<std::string>(std::string_view text)>;
    struct Hit {
        std::string path;
        bool inName = false;
        std::string excerpt; // The part of the value around the match. Empty if the name matched.
    };
    enum class Stage { Looking, Finished, Cancelled, Failed };
    // The limit that ended the search, if any.
    enum class Budget { Enough, Znodes, Bytes, Hits };
    // The progress of the search. A copy may be passed to other threads.
    struct Report {
        Stage stage = Stage::Looking;
        Budget budget = Budget::Enough;
        std::size_t znodes = 0, hits = 0;
        std::size_t unread = 0;         // The number of znodes whose ACL denied access.
        std::int64_t bytes = 0;         // The total size of the values read.
        std::optional<Failure> problem; // Set in the stage Failed.
        bool incomplete = false; // True if some znodes were not searched because the connection was lost.
    };

    // Only this many bytes of each value are searched.
    static constexpr std::size_t kOfAValue = 1 << 20;

    Search(Query query, Look look, Stopped stopped)
        : query_(std::move(query)), look_(std::move(look)), stopped_(std::move(stopped)) {}
    void start(client::Client& client);

    const Report& report() const { return report_; }
    // Returns the matches that were found since the last call.
    std::vector<Hit> takeHits() { return std::exchange(fresh_, {}); }

  private:
    bool isOver();
    bool wantsValue();
    void valueRead(const std::string& path, const Result<client::Data>& data);
    void reached(const std::string& path);
    void listed(const std::string& path, Result<client::Children>& children);
    void refused(OperationType operationType, const std::string& path, const Error& error);
    void lookAtValue(const std::string& path, const std::string& value);
    void hit(Hit one);

    const Query query_;
    const Look look_;
    const Stopped stopped_;
    Report report_;
    std::vector<Hit> fresh_;
    std::size_t known_ = 1; // The number of znodes searched or queued.
};

} // namespace zk::acts
