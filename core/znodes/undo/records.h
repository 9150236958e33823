// The records of the undo history and of operation logs, in the current format version. record_file.h stores
// them in files. The functions may be called on any thread.
//
// A record is the list of its fields in ZooKeeper's jute encoding, in the order that records.cpp gives. An
// integer or an enumerator has 64 bits. An optional field starts with a Boolean, and a variant with its
// index.
#pragma once

#include "undo/change.h"

namespace zk::undo {

// An Operation describes a command whose writes are logged (operation.h). It is the first record of its log.
struct Operation {
    Origin origin = {};
    std::vector<std::string> roots; // The operation changes these subtrees.
    // A move has two operations: a copy, and then the deletion of the source. In each of them, these are the
    // roots of the other one, in the same order.
    std::vector<std::string> others = {};
    bool sameConnection = false; // True for a move within one connection.

    bool isOneRequest = false; // True for an edit or a commit, which is applied completely or not at all.
    bool isSequential =
        false; // True if the server chooses the znode's name, so the result cannot be checked.

    std::string connection = {};       // The connection's name.
    std::string place = {};            // The key of the connection's history.
    std::int64_t atMs = 0;             // Milliseconds since 1970.
    std::int32_t sessionTimeoutMs = 0; // The timeout of the session that sends it.
    // The digest credentials of its temporary ACL entries (plan/temporary_identity.h), if it uses any.
    std::string temporaryLogin = {};
    // If it finishes an interrupted operation, this is the `atMs` of the first attempt, and otherwise 0.
    std::int64_t continuedAtMs = 0;

    // Returns the time of the first attempt. All attempts add their steps to one change.
    std::int64_t firstAtMs() const { return continuedAtMs != 0 ? continuedAtMs : atMs; }
    bool isMove() const { return !others.empty(); }
    bool deletes() const { return origin.kind == Origin::Kind::Delete; }
};

// What an operation intends to do; see plan::intentOf(). A large plan is logged in several parts.
struct Intents {
    plan::WantedZnodes znodes;
    bool isLastPart = true;
};
// The intent to give all znodes of the operation's subtrees this ACL. Only converted logs have it.
struct SubtreeAcl {
    plan::Acl acl;
};
// Replaces a record that could not be written, usually because it is confidential and there was no key.
enum class Omitted { Intents, Attempt };
// Each record of a log after the first one. An attempt or a change of a quota precedes its request.
using LogRecord = std::variant<Intents, plan::Attempt, QuotaChange, SubtreeAcl, Omitted>;

// The record of a change lacks its `name` and `predatesEncryption`, which are properties of its file.
std::string encodeChange(const Change& change);
std::string encodeOperation(const Operation& operation);
std::string encodeLogRecord(const LogRecord& record);

// These return nothing if the record is malformed.
std::optional<Change> decodeChange(std::string_view bytes);
std::optional<Operation> decodeOperation(std::string_view bytes);
std::optional<LogRecord> decodeLogRecord(std::string_view bytes);

// Returns the origin without the texts of a replacement, which are parts of values.
Origin withoutReplacedText(Origin origin);

} // namespace zk::undo
