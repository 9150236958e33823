#include "recording/file.h"

#include "base/text_file.h"
#include "recording/event_json.h"
#include "storage/compression.h"
#include "storage/disk.h"

#include <boost/json/array.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

namespace zk::recording {

namespace json = boost::json;
using ensemble::ServerView;
using storage::Compression;

namespace {

// The records that a file can contain in addition to the events of common/trace. The file stores their
// names, so they must not be renamed.
struct LinkCut {
    Sid from = 0, to = 0;
    ZK_FIELDS(LinkCut, from, to);
};
struct LinkJoined {
    Sid from = 0, to = 0;
    ZK_FIELDS(LinkJoined, from, to);
};
struct Noted {
    std::string text;
    ZK_FIELDS(Noted, text);
};
struct ClientWrote {
    Sid server = 0;
    SessionId session = 0;
    std::string outcome; // One of kWriteOutcomes.
    std::int64_t tookNs = 0;
    ZK_FIELDS(ClientWrote, server, session, outcome, tookNs);
};
// The names of Write::Outcome, in its order.
constexpr std::array<std::string_view, 5> kWriteOutcomes{"waiting", "succeeded", "rejected", "connectionLost",
                                                         "noSession"};
// The line also has a list of "servers", as the first line has.
struct MembersChanged {
    ZK_FIELDS(MembersChanged);
};
// The last line. A file without it is truncated.
struct End {
    ZK_FIELDS(End);
};
struct Server {
    Sid sid = 0;
    bool observer = false;
    trace::ServerState state = trace::ServerState::Stopped;
    bool serving = false;
    std::int64_t epoch = 0;
    Zxid zxid;
    ZK_FIELDS(Server, sid, observer, state, serving, epoch, zxid);
};
// A server in the first line also has these fields if its ID is unknown.
struct Unidentified {
    std::string host;
    std::int32_t port = 0;
    ZK_FIELDS(Unidentified, host, port);
};

constexpr std::string_view kSignature = "vivarium", kRecording = "recording", kGzip = "\x1f\x8b";
constexpr std::size_t kPiece = 4 * 1024; // Compressed bytes to decompress at a time.
constexpr std::size_t kLongestLine = 16 * kMiB, kMostEmptyLines = 1000; // The latter in a row.
// Limits timestamps, so that sums of them cannot overflow an Instant.
constexpr Duration kLongest = std::chrono::hours(24 * 365 * 100);

// --- Writing ---

class Lines {
  public:
    explicit Lines(Instant start) : start_(start) {}

    template <jute::Record T>
    void add(Instant at, json::object line, const T& record) {
        line["what"] = T::kName;
        addFields(line, record);
        all_.emplace_back(at, json::serialize(line));
    }
    json::object at(Instant moment) const { return {{"ns", (moment - start_).count()}}; }
    // Appends the lines in chronological order.
    void appendTo(std::string& text) {
        std::ranges::stable_sort(all_, {}, &std::pair<Instant, std::string>::first);
        for (const auto& [at, line] : all_)
            text += line + "\n";
    }

  private:
    const Instant start_;
    std::vector<std::pair<Instant, std::string>> all_;
};

// Optional fields are written only if they differ from their defaults.
json::object withSeat(json::object line, const ensemble::Seat& view) {
    line["observer"] = view.observer;
    if (view.weight != 1) line["weight"] = toJson(view.weight);
    if (view.group) line["group"] = toJson(*view.group);
    if (view.silence != Duration(0))
        line["silenceMs"] = std::chrono::duration_cast<std::chrono::milliseconds>(view.silence).count();
    if (view.inferred) line["inferred"] = true;
    return line;
}

json::object lineOf(const ServerView& view) {
    json::object line;
    addFields(line, Server{view.sid, view.observer, view.state, view.serving, view.epoch, view.zxid});
    return withSeat(std::move(line), view);
}

json::object headerOf(const Recorded& recorded) {
    json::array servers;
    for (const ServerView& each : recorded.servers) {
        json::object line = lineOf(each);
        if (const auto address = recorded.unidentified.find(each.sid); address != recorded.unidentified.end())
            addFields(line, Unidentified{address->second.host, address->second.port});
        servers.push_back(std::move(line));
    }
    return {{kSignature, kRecording}, {"version", kVersion}, {"servers", std::move(servers)}};
}

// --- Reading ---

class Parser {
  public:
    explicit Parser(const std::string& file) : file_(file) {}

    // Takes the next bytes of the file. Returns false if no more are needed.
    bool add(std::string_view bytes) {
        const std::size_t searched = text_.size();
        if (!ended_) decoder_.add(bytes, text_);

        std::size_t at = 0;
        for (std::size_t end = text_.find('\n', searched); end != std::string::npos && !ended_ && !wrong_;
             end = text_.find('\n', at)) {
            take(std::string_view(text_).substr(at, end - at));
            at = end + 1;
        }
        text_.erase(0, at);

        if (text_.size() > kLongestLine && !ended_ && !wrong_) {
            if (begun_)
                damaged(Core::tr("the next line is longer than %1 MiB", kLongestLine / kMiB));
            else
                refuseUnknownFormat();
        }
        if ((bytes_ += bytes.size()) > kMostBytes && !wrong_) wrong_ = tooLargeError(file_, kMostBytes);
        return !ended_ && !wrong_;
    }

    bool failed() const { return wrong_.has_value(); }

    Result<Recorded> finish() {
        decoder_.finish(text_);
        if (!text_.empty() && !ended_ && !wrong_) take(text_);
        if (!wrong_ && !begun_) refuseUnknownFormat();
        if (!wrong_ && !ended_)
            refuse(Core::tr("The recording %1 is truncated: it stops at line %2 without an End record. Copy "
                            "the original file again.",
                            file_, line_));
        if (wrong_) return std::exchange(wrong_, {}).value();

        const auto byTime = [](auto& all) {
            std::ranges::stable_sort(all, {}, [](const auto& each) { return each.at; });
        };
        byTime(made_.events);
        byTime(made_.links);
        byTime(made_.members);
        byTime(made_.notes);
        byTime(made_.writes);
        return std::move(made_);
    }

  private:
    void refuse(const Sentence& why) { wrong_ = Error{Errc::Malformed, why}; }
    void refuseUnknownFormat() {
        refuse(Core::tr("%1 is not a Vivarium recording. To create a recording, use the classroom or “viv "
                        "ensemble record”.",
                        file_));
    }
    void damaged(const Sentence& what) {
        refuse(Core::tr("The recording %1 is corrupt at line %2: %3. Use another copy of the file.", file_,
                        line_, what));
    }

    void lacks(std::string_view field) { damaged(Core::tr("the field “%1” is missing or invalid", field)); }

    void take(std::string_view text) {
        ++line_;
        if (text.find_first_not_of(" \t") == std::string_view::npos) {
            if (++emptyLines_ > kMostEmptyLines) refuseUnknownFormat();
            return;
        }
        emptyLines_ = 0;

        json::parse_options options;
        options.allow_invalid_utf8 = true; // Events may quote arbitrary client data.
        boost::system::error_code wrong;
        const json::value value = json::parse(text, wrong, {}, options);

        const bool isFirst = !std::exchange(begun_, true);
        if (wrong || !value.is_object()) {
            if (isFirst) return refuseUnknownFormat();
            return damaged(Core::tr("the line is not a JSON object"));
        }
        if (isFirst)
            takeHeader(value.get_object());
        else
            takeLine(value.get_object());
    }

    void takeHeader(const json::object& line) {
        const json::value* const sign = line.if_contains(kSignature);
        const json::value* const version = line.if_contains("version");
        std::int32_t number = 0;
        const bool hasSignature = sign != nullptr && *sign == json::value(kRecording);
        if (!hasSignature || version == nullptr || !fromJson(*version, number)) return refuseUnknownFormat();
        if (number < 1 || number > kVersion)
            return refuse(Core::tr("The recording %1 has format version %2, but this program supports only "
                                   "versions 1 to %3. Open it with a newer version of Vivarium.",
                                   file_, number, kVersion));

        const json::value* const servers = line.if_contains("servers");
        if (servers == nullptr || !servers->is_array()) return lacks("servers");
        for (const json::value& each : servers->get_array()) {
            ServerView view;
            if (!each.is_object() || !takeServer(each.get_object(), view) ||
                !takeAddress(each.get_object(), view.sid))
                return damaged(Core::tr("an entry in “servers” is incomplete or invalid"));
            if (!admit(view.sid)) return;
            made_.servers.push_back(std::move(view));
        }
    }

    // Counts a server. If there are too many, sets the error and returns false.
    bool admit(Sid sid) {
        servers_.insert(sid);
        if (std::max(servers_.size(), made_.servers.size()) <= Recorded::kMaxServers) return true;
        refuse(Core::tr("The recording %1 exceeds the limit of %2 servers. Record a smaller ensemble.", file_,
                        Recorded::kMaxServers));
        return false;
    }

    void takeWrite(Instant moment, const ClientWrote& wrote) {
        const auto outcome =
            std::size_t(std::ranges::find(kWriteOutcomes, wrote.outcome) - kWriteOutcomes.begin());
        if (outcome == kWriteOutcomes.size()) return lacks("outcome");
        if (wrote.tookNs < 0 || Duration(wrote.tookNs) > kLongest) return lacks("tookNs");
        if (!writeTimes_.insert(moment).second) return lacks("ns");
        made_.writes.push_back(
            {moment, wrote.server, wrote.session, Write::Outcome(outcome), Duration(wrote.tookNs)});
    }

    // Reads an optional field. Returns false if it is present but invalid.
    template <class T>
    static bool takeOptional(const json::object& line, std::string_view name, T& into) {
        const json::value* const found = line.if_contains(name);
        return found == nullptr || fromJson(*found, into);
    }
    static bool takeSeat(const json::object& line, ensemble::Seat& view) {
        std::int64_t group = 0, silenceMs = 0;
        if (!takeOptional(line, "observer", view.observer) || !takeOptional(line, "weight", view.weight) ||
            !takeOptional(line, "group", group) || !takeOptional(line, "silenceMs", silenceMs) ||
            !takeOptional(line, "inferred", view.inferred) || silenceMs < 0 ||
            silenceMs > std::chrono::duration_cast<std::chrono::milliseconds>(kLongest).count())
            return false;
        if (line.contains("group")) view.group = group;
        view.silence = std::chrono::milliseconds(silenceMs);
        return true;
    }
    static bool takeServer(const json::object& line, ServerView& view) {
        Server server;
        if (!takeFields(line, server).empty() || !takeSeat(line, view)) return false;
        view.sid = server.sid;
        view.state = server.state;
        view.serving = server.serving;
        view.epoch = server.epoch;
        view.zxid = server.zxid;
        return true;
    }
    bool takeAddress(const json::object& line, Sid sid) {
        if (!line.contains("host")) return true;
        Unidentified address;
        if (!takeFields(line, address).empty() || !std::in_range<std::uint16_t>(address.port)) return false;
        made_.unidentified[sid] = {std::move(address.host), std::uint16_t(address.port)};
        return true;
    }
    void takeMembers(Instant moment, const json::object& line) {
        const json::value* const servers = line.if_contains("servers");
        if (servers == nullptr || !servers->is_array()) return lacks("servers");
        Members members{moment, {}};
        for (const json::value& each : servers->get_array()) {
            const json::value* const id = each.is_object() ? each.get_object().if_contains("sid") : nullptr;
            Sid sid = 0;
            if (id == nullptr || !fromJson(*id, sid) || !takeSeat(each.get_object(), members.seats[sid]))
                return damaged(Core::tr("an entry in “servers” is incomplete or invalid"));
            if (!admit(sid)) return;
        }
        made_.members.push_back(std::move(members));
    }

    // Reads the fields of a record. If one is missing or invalid, sets the error and returns false.
    template <jute::Record T>
    bool fill(const json::object& line, T& record) {
        const std::string_view field = takeFields(line, record);
        if (!field.empty())
            damaged(Core::tr("the field “%2” of the %1 event is missing or invalid", T::kName, field));
        return field.empty();
    }
    template <jute::Record T>
    std::optional<T> readAs(std::string_view what, const json::object& line) {
        T record;
        if (what != T::kName || !fill(line, record)) return {};
        return record;
    }

    void takeLine(const json::object& line) {
        std::int64_t ns = 0;
        std::string what;
        const json::value* const at = line.if_contains("ns");
        const json::value* const kind = line.if_contains("what");
        if (at == nullptr || !fromJson(*at, ns) || ns < 0 || Duration(ns) > kLongest) return lacks("ns");
        if (kind == nullptr || !fromJson(*kind, what)) return lacks("what");

        const Instant moment{Duration(ns)};
        made_.end = std::max(made_.end, moment);
        if (readAs<End>(what, line))
            ended_ = true;
        else if (const auto cut = readAs<LinkCut>(what, line))
            made_.links.push_back({moment, cut->from, cut->to, true});
        else if (const auto joined = readAs<LinkJoined>(what, line))
            made_.links.push_back({moment, joined->from, joined->to, false});
        else if (readAs<MembersChanged>(what, line))
            takeMembers(moment, line);
        else if (const auto wrote = readAs<ClientWrote>(what, line))
            takeWrite(moment, *wrote);
        else if (auto noted = readAs<Noted>(what, line))
            made_.notes.push_back({moment, std::move(noted->text)});
        else if (!wrong_)
            takeEvent(moment, what, line);
    }

    void takeEvent(Instant moment, std::string_view what, const json::object& line) {
        trace::Event event;
        event.at = moment;
        const json::value* const server = line.if_contains("server");
        const json::value* const wall = line.if_contains("wallMs");
        if (server == nullptr || !fromJson(*server, event.server)) return lacks("server");
        if (wall == nullptr || !fromJson(*wall, event.wall.ms)) return lacks("wallMs");
        if (!takeWhat(what, line, event.what, std::make_index_sequence<std::variant_size_v<trace::What>>()))
            return;
        if (made_.events.size() == Recorded::kMostEvents)
            return refuse(
                Core::tr("The recording %1 exceeds the limit of %2 events. Make a shorter recording.", file_,
                         Recorded::kMostEvents));
        made_.events.push_back(std::move(event));
    }
    template <std::size_t... kinds>
    bool takeWhat(std::string_view what, const json::object& line, trace::What& into,
                  std::index_sequence<kinds...>) {
        const bool known = ((what == std::variant_alternative_t<kinds, trace::What>::kName &&
                             (into.emplace<kinds>(), true)) ||
                            ...);
        if (!known) damaged(Core::tr("unknown event type “%1”", what));
        return known && std::visit([&](auto& record) { return fill(line, record); }, into);
    }

    const std::string& file_;
    Recorded made_;
    std::set<Sid> servers_;
    std::set<Instant> writeTimes_;
    TextDecoder decoder_;
    std::string text_; // The start of a line whose end has not been read yet.
    std::size_t line_ = 0, bytes_ = 0, emptyLines_ = 0;
    bool begun_ = false, ended_ = false;
    std::optional<Error> wrong_;
};

Error withAdvice(const Error& error) {
    return {error.code, Core::tr("%1. Use another copy of the file.", error.sentence())};
}

} // namespace

std::string write(const Recorded& recorded) {
    Lines lines(recorded.start);
    for (const trace::Event& event : recorded.events) {
        json::object line = lines.at(event.at);
        line["wallMs"] = event.wall.ms;
        line["server"] = event.server;
        std::visit([&](const auto& what) { lines.add(event.at, std::move(line), what); }, event.what);
    }

    for (const Link& link : recorded.links) {
        if (link.cut)
            lines.add(link.at, lines.at(link.at), LinkCut{link.from, link.to});
        else
            lines.add(link.at, lines.at(link.at), LinkJoined{link.from, link.to});
    }

    for (const Members& members : recorded.members) {
        json::array servers;
        for (const auto& [sid, seat] : members.seats)
            servers.push_back(withSeat({{"sid", toJson(sid)}}, seat));
        json::object line = lines.at(members.at);
        line["servers"] = std::move(servers);
        lines.add(members.at, std::move(line), MembersChanged{});
    }

    for (const Write& each : recorded.writes)
        lines.add(each.at, lines.at(each.at),
                  ClientWrote{each.server, each.session,
                              std::string(kWriteOutcomes.at(std::size_t(each.outcome))), each.took.count()});
    for (const Note& note : recorded.notes)
        lines.add(note.at, lines.at(note.at), Noted{note.text});
    lines.add(recorded.end, lines.at(recorded.end), End{});

    std::string text = json::serialize(headerOf(recorded)) + "\n";
    lines.appendTo(text);
    return text;
}

Result<Recorded> read(std::string_view text, const std::string& file) {
    Parser parser(file);
    parser.add(text);
    return parser.finish();
}

Result<void> save(const Recorded& recorded, const std::string& file) {
    std::string bytes = write(recorded);
    if (storage::compressionOf(file) == Compression::Gz) { // The only compression that open() supports.
        const auto compressor = storage::compressorFor(Compression::Gz);
        std::string compressed;
        compressor->add(bytes, compressed);
        compressor->finish(compressed);
        bytes = std::move(compressed);
    }
    const auto written = storage::replaceFile(*storage::systemDisk(), file, bytes);
    if (written) return {};
    return Error{written.error().code, Core::tr("Cannot save the recording: %1. Choose another location.",
                                                written.error().sentence())};
}

Result<Recorded> open(const std::string& file) {
    Parser parser(file);
    std::unique_ptr<storage::Decompressor> gzip;
    Result<void> intact;
    bool first = true;
    const auto done = readPieces(file, kMostBytes, [&](std::string_view bytes) {
        if (std::exchange(first, false) && bytes.starts_with(kGzip))
            gzip = *storage::decompressorFor(Compression::Gz, file);
        if (!gzip) return parser.add(bytes);

        // The stream is read to its end, because the checksum is there.
        for (; !bytes.empty() && intact && !parser.failed();
             bytes.remove_prefix(std::min(kPiece, bytes.size()))) {
            std::string text;
            intact = gzip->add(bytes.substr(0, kPiece), text);
            if (intact) parser.add(text);
        }
        return intact && !parser.failed();
    });

    if (!done) return done.error();
    if (gzip && intact && !parser.failed()) intact = gzip->finish();
    if (!intact) return withAdvice(intact.error());
    return parser.finish();
}

} // namespace zk::recording
