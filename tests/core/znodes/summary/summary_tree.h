// SummaryTree is a tree in memory for the tests of summaries. It counts the reads, and every test that uses
// it fails if a summary writes or sets a watch.
#pragma once

#include "base/base64.h"
#include "summary/fields.h"
#include "summary/reader.h"
#include "summary/summarise.h"
#include "tests/core/znodes/acts/fake_client.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

#include <fstream>
#include <sstream>

namespace zk::summary {

class SummaryTree : public acts::FakeClient {
  public:
    // Adds a znode and its missing ancestors. A session other than 0 makes it ephemeral.
    jute::Stat& add(const std::string& path, const std::string& value = "", SessionId session = 0) {
        const std::string parent(tree::parentOf(path));
        if (!znodes.contains(parent)) add(parent);
        if (!znodes.contains(path)) ++znodes[parent].stat.numChildren;
        Znode& znode = znodes[path];
        znode.data = value;
        znode.stat.dataLength = static_cast<std::int32_t>(value.size());
        znode.stat.ephemeralOwner = session;
        znode.stat.ctime = znode.stat.mtime = 1000;
        return znode.stat;
    }
    // Loads tests/vectors/applications/NAME.json, and returns what the application reported about its tree.
    JsonObject load(const std::string& name) {
        std::stringstream text;
        text << std::ifstream(VIV_TESTS_DIR "/vectors/applications/" + name + ".json").rdbuf();
        const JsonObject file = boost::json::parse(text.str()).as_object();
        for (const auto& each : file.at("znodes").as_array()) {
            const JsonObject* const znode = &each.as_object();
            if (textAt(znode, "path") == "/") continue;
            jute::Stat& stat =
                add(textAt(znode, "path"), textAt(znode, "data") + *fromBase64(textAt(znode, "dataBase64")),
                    *integerAt(znode, "ephemeralOwner"));
            stat.czxid = Zxid(*integerAt(znode, "czxid"));
            stat.ctime = *integerAt(znode, "ctime");
        }
        return file.at("reported").as_object();
    }
    Result<Summarised> attempt(const std::string& path, const scheduling::Stopped& stopped = {},
                               Fallback fallback = Fallback::Children) {
        std::vector<Result<Summarised>> results;
        summarise(
            *this, path, stopped, [&](Result<Summarised> result) { results.push_back(std::move(result)); },
            fallback);
        EXPECT_EQ(results.size(), 1U);
        EXPECT_TRUE(log.empty() && watchers.empty());
        return results.at(0);
    }
    Summary at(const std::string& path, Fallback fallback = Fallback::Children) {
        Summary summary = attempt(path, {}, fallback).value().summary;
        for (const Table& table : summary.tables)
            for (const Row& row : table.rows)
                EXPECT_EQ(row.cells.size(), table.columns.size());
        return summary;
    }
    void deny(const std::string& path) { refusals[path] = jute::ErrorCode::NoAuth; }
    // Makes reads of the znode fail with NoNode. Its parent still lists it, as if it had just been deleted.
    void vanish(const std::string& path) { refusals[path] = jute::ErrorCode::NoNode; }

    void exists(std::string path, client::Watcher watcher,
                client::Callback<std::optional<jute::Stat>> done) override {
        ++stats;
        FakeClient::exists(std::move(path), std::move(watcher), std::move(done));
    }
    void getData(std::string path, client::Watcher watcher, client::Callback<client::Data> done) override {
        valueBytes += static_cast<std::size_t>(znodes.at(path).stat.dataLength);
        FakeClient::getData(std::move(path), std::move(watcher), std::move(done));
    }
    void getChildren(std::string path, client::Watcher watcher,
                     client::Callback<client::Children> done) override {
        ++listings;
        FakeClient::getChildren(std::move(path), std::move(watcher), std::move(done));
    }
    std::size_t stats = 0, valueBytes = 0, listings = 0;
};

// Returns "-" for an empty cell, "?" for an unknown one, and "3+" for a lower bound.
inline std::string shown(const Cell& cell) {
    switch (cell.type) {
    case Cell::Type::Empty: return "-";
    case Cell::Type::Unknown: return "?";
    case Cell::Type::Text: return cell.text.english();
    case Cell::Type::Session: return hex(cell.number);
    default: return std::to_string(cell.number) + (cell.type == Cell::Type::AtLeast ? "+" : "");
    }
}

inline std::string fact(const Summary& summary, std::string_view id) {
    for (const Fact& each : summary.facts)
        if (each.label.id == id) return shown(each.value);
    return "no such fact";
}

// Returns the cells of a column, separated by "|".
inline std::string column(const Summary& summary, std::string_view id, std::size_t tableIndex = 0) {
    const Table& table = summary.tables.at(tableIndex);
    const auto index =
        static_cast<std::size_t>(std::ranges::find(table.columns, id, &Label::id) - table.columns.begin());
    std::string text;
    for (const Row& row : table.rows)
        text += (text.empty() ? "" : "|") + shown(row.cells.at(index));
    return text;
}

inline bool mentions(const std::vector<Sentence>& sentences, std::string_view text) {
    return std::ranges::any_of(
        sentences, [&](const Sentence& each) { return each.english().find(text) != std::string::npos; });
}

} // namespace zk::summary
