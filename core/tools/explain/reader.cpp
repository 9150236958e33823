#include "explain/reader.h"

#include "base/parse.h"

#include <algorithm>

namespace zk::explain {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t kLongestQuote = 320, kRecentEntries = 64;
// Threads log slightly out of order. A larger step back in time starts another section.
constexpr LogTime kLargestReordering = 2s;
// Without headers, an exception belongs to a message only if it follows within this many lines.
constexpr std::size_t kExceptionDistance = 2;

bool repeats(const Message& one, const Message& other) {
    return one.kind == other.kind && one.peer == other.peer && one.failure == other.failure &&
           one.state == other.state && one.peerState == other.peerState && one.vote == other.vote &&
           one.learnerZxid == other.learnerZxid && one.address == other.address &&
           one.wording == other.wording;
}

// Returns the words of the lines, without the numbers, IDs and paths that vary between repetitions.
std::string wordingOf(const std::vector<SourceLine>& lines) {
    std::string wording;
    for (const SourceLine& line : lines)
        for (const std::string_view word : splitAt(line.text, ' '))
            if (word.find_first_of("0123456789/") == std::string_view::npos) wording += word;
    return wording;
}

// Corrects the kind of a message whose meaning depends on its values.
void reinterpret(Message& message) {
    if (message.kind == Kind::ChannelBroken && message.peer == message.self)
        message = {.kind = Kind::DuplicateId, .self = message.self};

    // Apache takes the first bytes of any other protocol for a server ID.
    const bool hasInvalidPeer = message.peer && (*message.peer < 0 || *message.peer > INT32_MAX);
    if (hasInvalidPeer && (message.kind == Kind::UnknownPeer || message.kind == Kind::ChannelBroken))
        message = {.kind = Kind::ForeignProtocol, .self = message.self};

    // On the client port, it takes them for a length. TLS and all text protocols give at least this one.
    constexpr std::int64_t kTlsHandshake = 0x16030000;
    if (message.kind == Kind::RequestTooLarge && message.ms >= kTlsHandshake)
        message = {.kind = Kind::ClientProtocol};

    // Each connection of a client has another port.
    if (message.kind == Kind::RequestTooLarge || message.kind == Kind::AddressLimitReached)
        message.address = Endpoint(message.address).host();
}

// Apache logs a failure of its main loop as a warning, with the same words as a client's disconnection.
bool isMainLoopFailure(std::string_view header) {
    return header.find("Unexpected exception") != std::string_view::npos &&
           header.find("QuorumPeer") != std::string_view::npos;
}

bool isAnnotation(const Match& match) {
    return match.message.kind < Kind::Routine;
}

// A process that finds its data directory locked may share this log with the running server. Its start and
// its exit therefore show nothing about the server's state.
void ignoreRefusedProcess(std::vector<Match>& matches, std::vector<Entry>& earlier) {
    const auto isLocked = [](const Match& each) { return each.message.kind == Kind::DirectoryLocked; };
    if (std::ranges::none_of(matches, isLocked)) return;
    std::erase_if(matches, [](const Match& each) { return each.message.kind == Kind::Exited; });

    const auto start = std::find_if(earlier.rbegin(), earlier.rend(), [](const Entry& each) {
        return changesState(each.kind) || each.kind == Kind::DirectoryLocked;
    });
    if (start != earlier.rend() && start->kind == Kind::Starting) start->kind = Kind::Routine;
}

// The exit code that follows a fatal error adds nothing to it.
void ignoreExplainedExit(std::vector<Match>& matches, const std::vector<Entry>& earlier) {
    if (matches.empty() || matches.front().message.stage != Stage::Exiting) return;

    const auto last = std::find_if(earlier.rbegin(), earlier.rend(), [](const Entry& each) {
        return changesState(each.kind) || each.state == trace::ServerState::Crashed;
    });
    if (last != earlier.rend() && last->state == trace::ServerState::Crashed)
        matches.front().message = {Kind::Routine};
}

// Servers, clients and other programs all use Netty, which also reports other failures than those of TLS.
void attributeNettyFailures(std::vector<Match>& matches, bool isFromClient) {
    std::erase_if(matches, [](const Match& each) {
        return each.message.kind == Kind::ClientTlsFailed && each.message.failure < Failure::Tls;
    });
    for (Match& match : matches)
        if (isFromClient && match.message.kind == Kind::ClientTlsFailed)
            match.message.kind = Kind::ConnectFailed;
}

// Removes the entries of a client from the stream, and returns them. The remedies for a server's errors do
// not apply to another program, so those errors count as unknown there.
std::vector<Entry> takeClientEntries(std::vector<Entry>& entries, bool isServer) {
    const auto isFromClient = [](const Entry& each) { return isLoggedByClient(each.kind); };
    if (isServer) {
        std::vector<Entry> taken;
        std::ranges::copy_if(entries, std::back_inserter(taken), isFromClient);
        std::erase_if(entries, isFromClient);
        return taken;
    }

    for (Entry& entry : entries) {
        if (entry.kind == Kind::NameUnresolved) {
            entry.kind = Kind::ConnectFailed;
            entry.failure = Failure::Unresolved;
        } else if (!isFromClient(entry) && entry.kind != Kind::Paused) {
            const bool isError = entry.kind > Kind::NotServing || entry.kind == Kind::Exited;
            static_cast<Message&>(entry) = {.kind = isError ? Kind::OtherError : Kind::Routine,
                                            .wording = wordingOf(entry.lines)};
        }
    }
    return std::exchange(entries, {});
}

} // namespace

std::size_t LogReader::Record::rowAt(std::size_t offset) const {
    return static_cast<std::size_t>(std::ranges::upper_bound(rows, offset, {}, &Row::offset) - rows.begin()) -
           1;
}

// Servers log many exceptions as warnings, mostly about their clients' connections.
std::optional<std::size_t> LogReader::Record::findError(bool isFromClient) const {
    const auto exception = std::ranges::find(rows, Line::Type::Exception, &Row::type);
    if (level == Line::Level::None)
        return exception != rows.end() ? std::optional(exception->offset) : std::nullopt;

    const std::string_view header = std::string_view(text).substr(0, text.find('\n'));
    const bool hasFailed = level == Line::Level::Normal && rows.size() > 1 &&
                           (isFromClient ? exception != rows.end() : isMainLoopFailure(header));
    if (level != Line::Level::Error && !hasFailed) return std::nullopt;

    const std::size_t thread = header.find("] - ", afterLevel);
    return thread != std::string_view::npos ? thread + 4 : afterLevel;
}

void LogReader::begin(std::string source) {
    source_ = std::make_shared<const std::string>(std::move(source));
    line_ = 1;
}

void LogReader::add(std::string_view text) {
    while (!text.empty()) {
        const std::string_view allowed = text.substr(0, kLongestRecord - partialLine_.size());
        const std::string_view piece = allowed.substr(0, allowed.find('\n'));
        const bool endsLine = piece.size() < allowed.size();
        text.remove_prefix(piece.size() + (endsLine ? 1 : 0));

        if (endsLine && partialLine_.empty()) {
            addLine(piece);
        } else {
            partialLine_ += piece;
            if (endsLine || partialLine_.size() == kLongestRecord) addLine(std::exchange(partialLine_, {}));
        }
        if (endsLine) ++line_;
    }
}

LogReader::Content LogReader::end() {
    addLine(std::exchange(partialLine_, {}));

    Content content = Content::Other;
    bool isReversed = false;
    for (const auto& [label, stream] : std::exchange(labels_, {})) {
        flush(*stream);
        stream->record = Record();

        const bool runsBackwards = stream->stepsBack > 1 && stream->stepsBack > 3 * stream->stepsForward;
        if (runsBackwards && (stream->isServer || stream->isClient)) {
            isReversed = true;
            stream->isServer = stream->isClient = false;
        }

        if (stream->isServer)
            content = Content::ServerLog;
        else if (stream->isClient)
            content = std::min(content, Content::ClientLog);
        else
            entries_ -= stream->entries.size();
    }

    latest_ = nullptr;
    std::erase_if(streams_, [](const OpenStream& each) { return !each.isServer && !each.isClient; });
    return isReversed ? Content::NewestFirst : content;
}

std::vector<Stream> LogReader::takeStreams(Explanation& result) {
    std::vector<Stream> taken;
    for (OpenStream& stream : streams_) {
        constexpr std::uint64_t kManySections = 10;
        if (stream.isServer && stream.section > kManySections)
            omissions_[stream.source] = {
                "unordered-log",
                Core::tr("The time often jumps back in %1, so the result is unreliable.", stream.source),
                Core::tr("Use a separate file for each server, with the oldest line first.")};

        const std::string label = health::singleLineUtf8(stream.label);
        std::ranges::sort(stream.entries, {}, &Entry::order);
        if (auto entries = takeClientEntries(stream.entries, stream.isServer); !entries.empty())
            taken.push_back({stream.source, label, std::move(entries), true});
        if (!stream.entries.empty()) taken.push_back({stream.source, label, std::move(stream.entries)});
    }

    streams_.clear();
    for (auto& [source, omission] : std::exchange(omissions_, {}))
        result.omissions.push_back(std::move(omission));
    for (const Pattern* const pattern : std::exchange(harmless_, {}))
        result.harmless.push_back(pattern->whyHarmless);
    return taken;
}

void LogReader::addLine(std::string_view text) {
    const auto plain = plainLines(text);
    if (!plain) return addPlainLine(text);
    for (std::string_view rest = *plain; !rest.empty();)
        addPlainLine(takeLine(rest));
}

void LogReader::addPlainLine(std::string_view text) {
    const Line line = parseLine(text);
    OpenStream* const stream = latest_ = streamOf(line);
    if (stream == nullptr) return;

    Record& record = stream->record;
    const bool followsSeparator = !record.rows.empty() && record.rows.back().type == Line::Type::Separator;
    const bool isNewText = line.type == Line::Type::Text &&
                           (followsSeparator || (line.time && record.level == Line::Level::None));
    if (line.type == Line::Type::Header || isNewText || record.text.size() >= kLongestRecord) {
        flush(*stream);
        if (followsSeparator) forgetWriter(*stream);
        if (line.time) setTime(*stream, *line.time, line.clock);
        record.level = line.level;
        record.afterLevel = line.afterLevel;
    }

    // A line break without a space may be inside a value that a terminal has wrapped.
    if (!record.rows.empty()) {
        const bool mayContinueValue = line.type == Line::Type::Text && line.text.size() == text.size() &&
                                      record.rows.front().type == Line::Type::Header &&
                                      (text[0] < 'A' || text[0] > 'Z');
        record.text += mayContinueValue ? "\n" : " \n";
    }
    record.rows.push_back({record.text.size(), line_, line.type});
    record.text += line.text;
}

// The rest of a wrapped line has no prefix, and belongs to the stream of the previous line.
LogReader::OpenStream* LogReader::streamOf(const Line& line) {
    const bool continues = line.label.empty() && line.type != Line::Type::Header;
    if (latest_ != nullptr && (continues || latest_->label == line.label)) return latest_;
    if (const auto known = labels_.find(line.label); known != labels_.end()) return known->second;

    if (labels_.size() == kMostLabels) {
        omissions_[*source_] = {
            "log-limit",
            Core::tr("%1 has more than %2 different prefixes. Lines with further prefixes were ignored.",
                     *source_, kMostLabels)};
        return nullptr;
    }
    streams_.push_back({{*source_, std::string(line.label)}});
    return labels_[std::string(line.label)] = &streams_.back();
}

void LogReader::setTime(OpenStream& stream, LogTime time, Line::Clock clock) {
    if (clock < stream.clock) return;
    if (std::exchange(stream.clock, clock) < clock) {
        stream.time.reset();
        for (Entry& entry : stream.entries)
            entry.time.reset();
    } else if (stream.time && !hasDate(time)) {
        time += std::chrono::floor<std::chrono::days>(*stream.time);
        if (time + 12h < *stream.time) time += 24h;
    }

    if (stream.time && time != *stream.time) ++(time > *stream.time ? stream.stepsForward : stream.stepsBack);
    if (stream.time && time + kLargestReordering < *stream.time) {
        ++stream.section;
        forgetWriter(stream);
    }
    if (!stream.time) stream.recent.clear();
    stream.time = time;
}

void LogReader::forgetWriter(OpenStream& stream) {
    stream.self.reset();
    stream.anonymousFrom = stream.entries.size();
    stream.recent.clear();
}

// Returns true if a client has logged the current record.
bool LogReader::identifyWriter(OpenStream& stream) {
    bool isFromClient = false;
    for (const Match& match : matches_) {
        const Message& message = match.message;
        if (match.pattern->whyHarmless) harmless_.insert(match.pattern);
        if (message.kind == Kind::Client || isLoggedByClient(message.kind))
            isFromClient = stream.isClient = true;
        else if (message.kind != Kind::Detail && !match.pattern->isGeneric)
            stream.isServer = true;

        const bool dialsItself = message.kind == Kind::ElectionDialFailed && message.peer == stream.self;
        if (message.kind == Kind::Starting || dialsItself) forgetWriter(stream);
    }

    const auto named =
        std::ranges::find_if(matches_, [](const Match& each) { return each.message.self.has_value(); });
    if (named == matches_.end() || named->message.self == stream.self) return isFromClient;
    if (stream.self) forgetWriter(stream);
    stream.self = named->message.self;
    for (std::size_t index = stream.anonymousFrom; index < stream.entries.size(); ++index)
        stream.entries[index].self = stream.self;
    return isFromClient;
}

// Moves the values of each detail into the preceding message, and removes everything but the messages.
void LogReader::attachDetails(const Record& record) {
    const bool hasHeader = record.rows.front().type == Line::Type::Header;
    Match* owner = nullptr;
    for (Match& match : matches_) {
        reinterpret(match.message);
        const bool isInnerText = hasHeader && owner != nullptr && match.message.kind == Kind::Routine;
        if (!isAnnotation(match) && !isInnerText) owner = &match;
        if (match.message.kind != Kind::Detail || owner == nullptr) continue;

        Message& message = owner->message;
        if (match.message.stage == Stage::Loading && message.kind != Kind::Exited) continue;
        if (message.stage == Stage::Unknown) message.stage = match.message.stage;
        if (!hasHeader && record.rowAt(match.begin) > record.rowAt(owner->end) + kExceptionDistance) continue;
        message.failure = std::max(message.failure, match.message.failure);
        if (message.address.empty()) message.address = match.message.address;
    }
    std::erase_if(matches_, isAnnotation);

    // An exception repeats the text of its cause.
    if (hasHeader)
        matches_.erase(std::ranges::unique(matches_, repeats, &Match::message).begin(), matches_.end());
}

void LogReader::flush(OpenStream& stream) {
    Record& record = stream.record;
    if (record.rows.empty()) return;
    findMessages(record.text, matches_);
    const bool isFromClient = identifyWriter(stream);
    attachDetails(record);
    attributeNettyFailures(matches_, isFromClient);
    ignoreExplainedExit(matches_, stream.entries);
    ignoreRefusedProcess(matches_, stream.entries);

    if (record.level == Line::Level::Debug) matches_.clear();
    if (matches_.empty()) {
        const auto error = record.findError(isFromClient);
        matches_.push_back(
            {{error ? Kind::OtherError : Kind::Routine}, error.value_or(0), error.value_or(0)});
    }

    // A client logs every failure of its connection with the same words, so only the exception has the cause.
    for (Match& match : matches_) {
        const bool isUnexplained = match.message.kind == Kind::ConnectFailed && matches_.size() == 1 &&
                                   match.message.failure <= Failure::Closed;
        if (isUnexplained || match.message.kind == Kind::OtherError)
            match.message.wording = wordingOf(quote(record, match));
    }

    // Vivarium logs the reason for a new state after it, and may have logged that reason just before.
    for (std::size_t index = 0; index < matches_.size(); ++index) {
        const Match& match = matches_[index];
        const bool hasReason = match.message.kind == Kind::State && index + 1 < matches_.size() &&
                               record.text[match.end] == ':' &&
                               record.rowAt(matches_[index + 1].begin) <= record.rowAt(match.end) + 1 &&
                               matches_[index + 1].message.kind != Kind::VoteSent;
        if (hasReason) {
            const Match& reason = matches_[++index];
            if (stream.entries.empty() || !repeats(stream.entries.back(), reason.message))
                store(stream, reason);
        }
        store(stream, match);
    }

    record.text.clear();
    record.rows.clear();
    if (entries_ > kMostEntries) discardMiddle();
}

// Returns true if one more expiry makes a burst of the latest ones, to which the entry's quoted line does not
// belong. That expiry needs its own entry, so that the burst can be quoted.
static bool completesNewBurst(const Entry& entry, LogTime pause) {
    const auto isLong = [](LogTime each) { return each > kLongestPauseInBurst; };
    constexpr std::size_t kPauses = kSmallestBurst - 1;
    if (entry.pauses.size() < kPauses || isLong(pause)) return false;

    const auto latest = std::span(entry.pauses).last(kPauses);
    return isLong(latest.front()) && std::ranges::none_of(latest.subspan(1), isLong);
}

void LogReader::store(OpenStream& stream, const Match& match) {
    const Message& message = match.message;
    if (message.self) stream.self = message.self;

    // The loss of a server that has returned is a new event, and not a repetition.
    const auto showsReturn = [&](std::size_t index) {
        return isFromPeer(stream.entries[index]) && stream.entries[index].peer == message.peer;
    };
    if (changesState(message.kind) || stream.recent.size() == kRecentEntries ||
        (isLossOfPeer(message) && std::ranges::any_of(stream.recent, showsReturn)))
        stream.recent.clear();

    int earlier = 0;
    Entry* latest = nullptr;
    for (const std::size_t index : stream.recent) {
        if (!repeats(stream.entries[index], message)) continue;
        latest = &stream.entries[index];
        ++earlier;
    }

    const bool isTimed = latest != nullptr && message.kind != Kind::Routine && latest->time;
    const LogTime pause = isTimed ? stream.time.value() - latest->time.value() : LogTime();
    if (isTimed && (pause > kQuietTime || completesNewBurst(*latest, pause))) {
        stream.recent.clear();
    } else if (earlier >= 2) {
        Entry& entry = *latest;
        if (message.ms > entry.ms) entry.lines = quote(stream.record, match);
        entry.ms = std::max(entry.ms, message.ms);
        if (isTimed && message.kind == Kind::SessionExpired) entry.pauses.push_back(pause);
        entry.time = stream.time;
        entry.order = ++order_;
        ++entry.count;
        return;
    }

    Entry entry{message, stream.time, ++order_, 1, stream.section};
    entry.self = stream.self;
    if (message.kind != Kind::Routine && message.kind != Kind::VoteReceived)
        entry.lines = quote(stream.record, match);
    stream.recent.push_back(stream.entries.size());
    stream.entries.push_back(std::move(entry));
    ++entries_;
}

// Returns the message without its header, its exception, and the innermost cause of that exception.
std::vector<SourceLine> LogReader::quote(const Record& record, const Match& match) const {
    const auto lineOf = [&](std::size_t row, std::size_t begin, std::size_t end) {
        std::string_view text =
            std::string_view(record.text).substr(begin, record.text.find('\n', end) - begin);
        text = trimmed(text.substr(0, text.find(" (org.apache.zookeeper.")));
        return SourceLine{source_, record.rows[row].number, health::singleLineUtf8(text, kLongestQuote)};
    };

    const std::size_t first = record.rowAt(match.begin);
    std::size_t begin = first == 0 ? std::min(record.afterLevel, match.begin) : record.rows[first].offset;
    if (const std::size_t thread = record.text.rfind("] - ", match.begin);
        thread != std::string::npos && thread >= begin)
        begin = std::min(thread + 4, match.begin);
    if (match.begin - begin > kLongestQuote / 2) begin = match.begin;
    std::vector<SourceLine> lines{lineOf(first, begin, match.end)};

    const std::size_t last = record.rowAt(match.end);
    const std::size_t limit = record.rows.front().type == Line::Type::Header
                                  ? record.rows.size()
                                  : std::min(record.rows.size(), last + 2);
    for (std::size_t row = last + 1; row < limit; ++row) {
        if (record.rows[row].type != Line::Type::Exception) continue;
        if (lines.size() == 3) lines.pop_back();
        lines.push_back(lineOf(row, record.rows[row].offset, record.rows[row].offset));
    }
    return lines;
}

// The start of a log shows how a problem began, and its end shows whether the problem lasts.
void LogReader::discardMiddle() {
    OpenStream& longest =
        *std::ranges::max_element(streams_, {}, [](const Stream& each) { return each.entries.size(); });
    std::vector<Entry>& entries = longest.entries;
    std::ranges::sort(entries, {}, &Entry::order);

    const std::ptrdiff_t kept = std::ssize(entries) / 4;
    entries_ -= entries.size();
    const auto next = entries.erase(entries.begin() + kept, entries.end() - kept);
    if (next != entries.end()) next->followsGap = true;
    if (&longest != latest_) entries.shrink_to_fit(); // The current stream would only grow again.
    entries_ += entries.size();

    longest.recent.clear();
    longest.anonymousFrom = entries.size();
    omissions_[longest.source] = {"log-limit",
                                  Core::tr("%1 has too many events, so only its start and its end were "
                                           "analysed.",
                                           longest.source),
                                  Core::tr("Use a shorter part of the log.")};
}

} // namespace zk::explain
