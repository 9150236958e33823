#include "undo/records.h"

#include "jute/archive.h"

#include <array>

namespace zk::undo {
namespace {

template <class T, class Record>
concept Is = std::same_as<std::remove_const_t<T>, Record>;

// These lists are the file format. To change one, increment kFileVersion, and extend earlier_formats.cpp.
auto fieldsOf(Is<Change> auto& of) {
    return std::tie(of.origin, of.roots, of.count, of.steps, of.quota, of.links, of.movedTo, of.copy,
                    of.stage, of.reverts, of.unknown, of.atMs, of.listsOnlyRoots, of.estimatesRevisions);
}
auto fieldsOf(Is<Operation> auto& of) {
    return std::tie(of.origin, of.roots, of.others, of.sameConnection, of.isOneRequest, of.isSequential,
                    of.connection, of.place, of.atMs, of.sessionTimeoutMs, of.temporaryLogin,
                    of.continuedAtMs);
}
auto fieldsOf(Is<plan::Wanted> auto& of) {
    return std::tie(of.path, of.goal, of.value, of.acl, of.lifetime, of.counter, of.origin, of.expected);
}
// clang-format off
auto fieldsOf(Is<Origin> auto& of) { return std::tie(of.kind, of.source); }
auto fieldsOf(Is<QuotaChange> auto& of) { return std::tie(of.before, of.after); }
auto fieldsOf(Is<Link> auto& of) { return std::tie(of.value, of.acl); }
auto fieldsOf(Is<Intents> auto& of) { return std::tie(of.znodes, of.isLastPart); }
auto fieldsOf(Is<SubtreeAcl> auto& of) { return std::tie(of.acl); }
auto fieldsOf(Is<plan::Step> auto& of) { return std::tie(of.path, of.parts, of.before, of.after); }
auto fieldsOf(Is<plan::Attempt> auto& of) { return std::tie(of.path, of.parts, of.before, of.deletes); }
auto fieldsOf(Is<plan::State> auto& of) { return std::tie(of.value, of.acl, of.stat); }
auto fieldsOf(Is<plan::Lifetime> auto& of) { return std::tie(of.mode, of.ttl, of.owner); }
auto fieldsOf(Is<plan::Identity> auto& of) { return std::tie(of.czxid, of.ctime); }
auto fieldsOf(Is<plan::Versions> auto& of) { return std::tie(of.czxid, of.value, of.acl); }
auto fieldsOf(Is<writes::Revision> auto& of) { return std::tie(of.czxid, of.version, of.aversion); }
auto fieldsOf(Is<subtrees::QuotaLimits> auto& of) { return std::tie(of.count, of.bytes, of.hardCount, of.hardBytes); }
// clang-format on

struct Encoder {
    jute::Writer out;

    template <class T>
    void put(const T& value) {
        if constexpr (requires { fieldsOf(value); })
            std::apply([this](const auto&... field) { (this->put(field), ...); }, fieldsOf(value));
        else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>)
            out.i64(static_cast<std::int64_t>(value));
        else if constexpr (!std::is_empty_v<T>)
            jute::write(out, value);
    }
    void put(bool value) { out.boolean(value); }
    void put(std::chrono::milliseconds value) { put(value.count()); }

    template <class T>
    void put(const std::optional<T>& value) {
        put(value.has_value());
        if (value) put(*value);
    }
    template <class T>
    void put(const std::shared_ptr<const T>& value) {
        put(value != nullptr);
        if (value) put(*value);
    }
    template <class... T>
    void put(const std::variant<T...>& value) {
        put(value.index());
        std::visit([this](const auto& alternative) { this->put(alternative); }, value);
    }
    template <class T>
    void put(const std::vector<T>& values) {
        out.i32(static_cast<std::int32_t>(values.size()));
        for (const T& value : values)
            put(value);
    }
    void put(const std::map<std::string, Link>& links) {
        out.i32(static_cast<std::int32_t>(links.size()));
        for (const auto& [path, link] : links) {
            put(path);
            put(link);
        }
    }
};

struct Decoder {
    jute::Reader in;

    template <class T>
    void get(T& value) {
        if constexpr (requires { fieldsOf(value); })
            std::apply([this](auto&... field) { (this->get(field), ...); }, fieldsOf(value));
        else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>)
            value = static_cast<T>(in.i64());
        else if constexpr (!std::is_empty_v<T>)
            jute::read(in, value);
    }
    void get(bool& value) { value = in.boolean(); }
    void get(std::chrono::milliseconds& value) { value = std::chrono::milliseconds(in.i64()); }

    template <class T>
    void get(std::optional<T>& value) {
        if (in.boolean()) get(value.emplace());
    }
    template <class T>
    void get(std::shared_ptr<const T>& value) {
        if (!in.boolean()) return;
        const auto read = std::make_shared<T>();
        get(*read);
        value = read;
    }
    template <class... T>
    void get(std::variant<T...>& value) {
        const std::array<std::variant<T...>, sizeof...(T)> alternatives{T()...};
        const auto index = static_cast<std::size_t>(in.i64());
        if (index >= alternatives.size()) return in.fail();

        value = alternatives[index];
        std::visit([this](auto& alternative) { this->get(alternative); }, value);
    }
    template <class T>
    void get(std::vector<T>& values) {
        for (std::int32_t left = in.count(); left > 0 && in.ok(); --left)
            get(values.emplace_back());
    }
    void get(std::map<std::string, Link>& links) {
        for (std::int32_t left = in.count(); left > 0 && in.ok(); --left)
            get(links[std::string(in.ustring())]);
    }
};

template <class T>
std::string encodeFields(const T& record) {
    std::string bytes;
    Encoder{jute::Writer(bytes)}.put(record);
    return bytes;
}

template <class T>
std::optional<T> decodeFields(std::string_view bytes) {
    Decoder decoder{jute::Reader(bytes)};
    T record;
    decoder.get(record);
    return decoder.in.ok() ? std::optional(std::move(record)) : std::nullopt;
}

} // namespace

std::string encodeChange(const Change& change) {
    Change stored = change;
    if (stored.stage == Change::Stage::InProgress) stored.stage = Change::Stage::Done;
    if (!stored.steps) stored.origin = withoutReplacedText(stored.origin);
    return encodeFields(stored);
}

std::string encodeOperation(const Operation& operation) {
    return encodeFields(operation);
}

std::string encodeLogRecord(const LogRecord& record) {
    return encodeFields(record);
}

std::optional<Change> decodeChange(std::string_view bytes) {
    std::optional<Change> change = decodeFields<Change>(bytes);
    if (!change || change->roots.empty() || (change->steps && change->steps->empty())) return {};
    return change;
}

std::optional<Operation> decodeOperation(std::string_view bytes) {
    std::optional<Operation> operation = decodeFields<Operation>(bytes);
    return operation && !operation->roots.empty() ? operation : std::nullopt;
}

std::optional<LogRecord> decodeLogRecord(std::string_view bytes) {
    return decodeFields<LogRecord>(bytes);
}

Origin withoutReplacedText(Origin origin) {
    if (origin.kind == Origin::Kind::Replace) origin.source.clear();
    return origin;
}

} // namespace zk::undo
