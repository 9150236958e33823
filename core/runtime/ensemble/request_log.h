// The records of what a lab's clients do, and the bounded log that stores them. Each server of a lab has such
// a log, and the lab merges them when somebody reads its history (see request_history.h). No record contains
// a znode's value, an ACL or a credential.
#pragma once

#include "base/time.h"
#include "ensemble/ring.h"
#include "jute/client_records.h"

#include <memory>

namespace zk::ensemble {

// A log keeps this many records. One read returns at most about this many bytes of them.
inline constexpr std::size_t kRequestLogRecords = 10'000, kRequestPageBytes = 2 * 1024 * 1024;
// A recorded path is shortened to about this many bytes.
inline constexpr std::size_t kRecordedPathBytes = 1024;

enum class RequestRecordType : std::int32_t {
    Request,
    Connected, // A new session.
    Reconnected,
    Disconnected,
    Expired,
    Notified, // A watch event.
    Gap,      // An unknown number of the records of one server are missing. It belongs to no session.
    // An operation of the multi or multiRead before it. In a multi that failed, the cause has the error, and
    // the others have RuntimeInconsistency. Otherwise, the result is that of the whole request.
    Part
};

// A request with its result, or another event of a session. Pings are not recorded.
template <class Text>
struct BasicRequestRecord {
    using Type = RequestRecordType;

    Type type = Type::Request;
    std::int32_t client = 0; // See LabClient::number. It is 0 in a server's log.
    SessionId session = 0;
    Sid server = 0;
    std::int64_t receivedMs = 0; // Milliseconds since 1970.
    Duration instant{};          // The same moment on the monotonic clock, which orders the records.
    Duration took{};             // The time until the response was ready. It is 0 for an immediate read.
    Zxid zxid = {};              // The zxid in the response.
    jute::OpCode op = jute::OpCode::Error;
    jute::ErrorCode result = jute::ErrorCode::Ok; // ConnectionLoss if the connection closed without one.
    std::int32_t mode = 0; // The CreateMode of a create, the AddWatchMode of addWatch, or an EventType.
    // The number of listed children, the version after setData, or the timeout of a connection in ms.
    std::int32_t number = 0;
    bool setsWatch = false;
    bool replyLost = false; // True if the connection closed before the response or watch event was sent.
    Text path = {};         // A multi has the path of its first operation. The path may be empty.
    Text detail = {};       // The path of a new sequential znode, or the address of a connection.

    // This replaces ZK_FIELDS, which accepts only 12 fields.
    struct JuteRecord;
    static void visit(auto& self, const auto& visitor) {
        const auto each = [&visitor](auto&... fields) { (visitor("", fields), ...); };
        each(self.type, self.client, self.session, self.server, self.receivedMs, self.instant, self.took,
             self.zxid, self.op, self.result, self.mode, self.number, self.setsWatch, self.replyLost,
             self.path, self.detail);
    }
    bool operator==(const BasicRequestRecord&) const = default;

    bool isRequest() const { return type == Type::Request; }
    bool isOperation() const { return isRequest() || type == Type::Part; }
    bool hasParts() const {
        return isRequest() && (op == jute::OpCode::Multi || op == jute::OpCode::MultiRead);
    }
    bool wasRolledBack() const {
        return type == Type::Part && result == jute::ErrorCode::RuntimeInconsistency;
    }
    // Returns "OK", or ZooKeeper's name for the error, such as "NoNode".
    std::string_view resultName() const { return result == jute::ErrorCode::Ok ? "OK" : jute::name(result); }
};

using RequestRecord = BasicRequestRecord<std::string>;

// A reader's place in a log. The default is the beginning.
struct RequestCursor {
    std::int64_t position = 0;
    std::int64_t requests = 0; // The number of requests before this place, including dropped ones.
    ZK_FIELDS(RequestCursor, position, requests);
};

// The result of one read.
struct RequestPage {
    std::vector<RequestRecord> records; // The oldest is first.
    std::int64_t dropped = 0;           // The number of requests after the cursor that are not in `records`.
    RequestCursor next;
    ZK_FIELDS(RequestPage, records, dropped, next);
};

// A server adds a record for each request, so the log stores records without strings of their own, and their
// texts in one circular buffer. Use each object on one thread at a time.
class RequestLog {
  public:
    // A place in that buffer. A record is dropped when later texts have overwritten one of its own.
    struct Text {
        std::uint64_t position : 52, size : 12;
        bool operator==(const Text&) const = default;
    };
    using Entry = BasicRequestRecord<Text>;

    // Stores a text for an entry. It is shortened to about kRecordedPathBytes.
    Text store(std::string_view text);
    // These append a record, and drop the oldest one if the log is full.
    void add(const RequestRecord& record);
    void addEntry(const Entry& entry) {
        if (records_.size() == kRequestLogRecords) records_.pop();
        records_.push() = entry;
        if (entry.isRequest()) ++requests_;
    }
    // Counts requests that were dropped before they reached this log.
    void countDropped(std::int64_t requests) { requests_ += requests; }
    // Changes the client number in the records of a session.
    void renumber(SessionId session, std::int32_t client);

    // Returns the latest records after the cursor.
    RequestPage read(RequestCursor after) const;

  private:
    static constexpr std::size_t kLongestText =
        kRecordedPathBytes + 64; // The suffix of a shortened text fits.

    bool isIntact(Text text) const { return text.size == 0 || textEnd_ - text.position <= kRequestPageBytes; }
    std::string load(Text text) const;

    Ring<Entry> records_;
    // A text never wraps around. It continues in the spare bytes at the end instead.
    std::unique_ptr<char[]> texts_ = std::make_unique_for_overwrite<char[]>(kRequestPageBytes + kLongestText);
    std::uint64_t textEnd_ = 0;
    std::int64_t requests_ = 0;
};

// Returns true for the operations that can change znodes or the configuration.
bool changesZnodes(jute::OpCode op);

} // namespace zk::ensemble
