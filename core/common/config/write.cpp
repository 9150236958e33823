// The way back: a zoo.cfg, and the quorum verifier's text, from a ServerConfig.
#include "config/keys.h"
#include "config/server_line.h"

#include <algorithm>
#include <array>

namespace zk::config {

namespace {

// What the tutorials' files have stands in each, whatever its value.
bool isAlwaysWritten(std::string_view name) {
    constexpr std::array<std::string_view, 5> kNames = {"tickTime", "initLimit", "syncLimit", "dataDir",
                                                        "clientPort"};
    return std::find(kNames.begin(), kNames.end(), name) != kNames.end();
}

std::string keyOf(const Key& key, std::int64_t id) {
    return std::string(key.name.substr(0, key.name.size() - 1)) + std::to_string(id);
}

class Writer {
  public:
    explicit Writer(const ServerConfig& config) : config_(config) {}

    void write(const Key& key) {
        std::visit([&](const auto& row) { write(key, row); }, key.value);
    }
    std::string take() { return std::move(lines_); }

  private:
    void write(const Key&, const Only&) {}
    void write(const Key&, const Unused&) {}
    void write(const Key& key, const Numbered& row) {
        if (config_.standalone()) return;
        for (const auto& [id, value] : row.write(config_))
            line(keyOf(key, id), value);
    }
    void write(const Key& key, const Family& row) {
        std::int64_t number = 0;
        for (const std::string& value : row.write(config_))
            line(keyOf(key, ++number), value);
    }
    // Only where it differs from what the server does anyway.
    template <class Row>
    void write(const Key& key, const Row& row) {
        const auto value = row.write(config_);
        if (value && (isAlwaysWritten(key.name) || *value != row.write(usual_).value_or("")))
            line(key.name, *value);
    }
    void line(std::string_view name, std::string_view value) {
        lines_ += std::string(name) + "=" + escapeValue(value) + "\n";
    }

    const ServerConfig& config_;
    const ServerConfig usual_;
    std::string lines_;
};

} // namespace

std::string write(const ServerConfig& config) {
    Writer writer(config);
    for (const Key& key : keys())
        writer.write(key);
    return writer.take();
}

std::string quorumText(const Members& members) {
    std::string lines;
    const auto add = [&](const char* name) {
        const Key& key = *findKey(name);
        for (const auto& [id, value] : std::get<Numbered>(key.value).write(members))
            lines += keyOf(key, id) + "=" + value + "\n";
    };
    add("server.*");
    if (!members.groups.empty()) {
        add("group.*");
        const Quorum quorum = members.quorum();
        for (const Sid sid : quorum.voters())
            lines += "weight." + std::to_string(sid) + "=" + std::to_string(quorum.weight(sid)) + "\n";
    }
    return lines + "version=" + versionText(members.version);
}

} // namespace zk::config
