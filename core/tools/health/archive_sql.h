// A thin layer over SQLite's C API, for Archive. Statements run inside SqlDatabase::transaction(). After the
// first failure they do nothing, and the transaction returns that failure. Use it on one thread at a time.
#pragma once

#include "base/result.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

struct sqlite3;      // NOLINT(readability-identifier-naming): declared by SQLite
struct sqlite3_stmt; // NOLINT(readability-identifier-naming): declared by SQLite

namespace zk::health {

class SqlDatabase {
  public:
    // Opens or creates the file, or a database in memory if `file` is empty. A transaction waits at most
    // `lockTimeout` for another process. If the file cannot be opened, every transaction fails.
    SqlDatabase(const std::string& file, std::chrono::milliseconds lockTimeout);
    ~SqlDatabase();
    SqlDatabase(const SqlDatabase&) = delete;
    SqlDatabase& operator=(const SqlDatabase&) = delete;

    enum class Access { Read, Write };
    // Runs `body`, and commits unless a statement has failed. The errors are described in archive.h.
    Result<void> transaction(Access access, const std::function<void()>& body);
    // Runs statements that have no parameters.
    void execute(const std::string& sql);
    // Replaces the contents with those of `source`. If that cannot be read, nothing changes.
    void copyFrom(SqlDatabase& source);

  private:
    friend class SqlStatement;
    // Records the first failure. Returns true if there has been none.
    bool check(int status);

    const std::string file_;
    sqlite3* handle_ = nullptr;
    std::optional<Error> openFailure_, failure_;
};

class SqlStatement {
  public:
    SqlStatement(SqlDatabase& database, const std::string& sql);
    ~SqlStatement();
    SqlStatement(const SqlStatement&) = delete;
    SqlStatement& operator=(const SqlStatement&) = delete;

    // Restarts the statement, and binds its first parameters.
    template <class... Values>
    SqlStatement& with(const Values&... values) {
        restart();
        (bind(values), ...);
        return *this;
    }
    // Binds the next parameter to a number, an enumerator or a text. An empty optional is NULL.
    template <class T>
    void bind(const T& value) {
        if constexpr (std::is_floating_point_v<T>)
            bindReal(value);
        else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>)
            bindInteger(static_cast<std::int64_t>(value));
        else
            bindText(value);
    }
    template <class T>
    void bind(const std::optional<T>& value) {
        if (value)
            bind(*value);
        else
            bindNull();
    }
    void bindNull();

    // Runs the statement up to its next row. Returns false if there is none, or after a failure.
    bool next();
    // Returns the first column of the next row, or nothing if there is no row or the column is NULL.
    std::optional<std::int64_t> scalar();

    // These read the current row. Columns are numbered from 0.
    bool isNull(int column) const;
    std::int64_t integer(int column) const;
    double real(int column) const;
    std::string text(int column) const;

  private:
    void restart();
    void bindInteger(std::int64_t value);
    void bindReal(double value);
    void bindText(std::string_view value);

    SqlDatabase& database_;
    sqlite3_stmt* handle_ = nullptr;
    int bound_ = 0;
};

} // namespace zk::health
