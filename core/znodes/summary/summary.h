// A summary explains a znode and its descendants: who holds a lock, or which replicas lag. It is plain data,
// which the console and the shell display, and it may be copied to any thread. Its texts are valid UTF-8,
// have no control characters, and have their secrets masked. Row::path and Cell::revealed are not masked.
#pragma once

#include "base/sentence.h"

#include <cstdint>
#include <string>
#include <vector>

namespace zk::summary {

// Specifies how a cell is emphasised.
enum class Tone { Normal, Good, Warning, Bad };

// One value of a fact or a table.
struct Cell {
    enum class Type {
        Empty,   // The value does not apply.
        Unknown, // The value could not be read.
        Text,    // The value is `text`. The remaining types use `number`.
        Count,   // A quantity.
        AtLeast, // A lower bound, because some znodes were not read.
        Id,      // A number that is shown without digit grouping.
        Bytes,   // A size.
        Age,     // A past time in milliseconds since 1970, which is shown as an age.
        Date,    // A time in milliseconds since 1970, which is shown as a date.
        Session, // A session ID.
    };
    Type type = Type::Empty;
    std::int64_t number = 0;
    Sentence text = {};
    Tone tone = Tone::Normal;
    Sentence revealed = {}; // The text with its secrets. It is empty if nothing is masked.
    bool operator==(const Cell&) const = default;
};

// The name of a fact, table or column. `id` is its key in JSON output, and must not change.
struct Label {
    std::string id;
    Sentence title;
    bool operator==(const Label&) const = default;
};

struct Fact {
    Label label;
    Cell value;
    bool operator==(const Fact&) const = default;
};

struct Row {
    std::string path;        // The znode that the row describes.
    std::vector<Cell> cells; // One cell for each column.
    std::string key = {};    // Distinguishes rows that have the same path.
    bool operator==(const Row&) const = default;
};

struct Table {
    Label label;
    std::vector<Label> columns;
    std::vector<Row> rows = {}; // The rows in their natural order, such as the order of a queue.
    bool operator==(const Table&) const = default;
};

struct Summary {
    Label kind; // The structure that was recognised.
    std::vector<Fact> facts = {};
    std::vector<Table> tables = {};
    std::vector<Sentence> warnings = {}; // The problems that the application has.
    std::vector<Sentence> gaps = {};     // The reasons why the summary is incomplete, if it is.
    bool isDenied = false;               // True if an ACL has caused one of the gaps.
    bool operator==(const Summary&) const = default;
};

} // namespace zk::summary
