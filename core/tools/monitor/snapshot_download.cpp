#include "monitor/snapshot_download.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "base/path.h"
#include "health/responses.h"
#include "monitor/channel.h"
#include "net/clock.h"
#include "net/http_head.h"
#include "storage/compression.h"
#include "storage/disk.h"

#include <algorithm>

namespace zk::monitor {

namespace {

constexpr std::chrono::milliseconds kDownloadProgressEvery{50};
constexpr std::string_view kPlainMagic = "ZKSN";

// Returns the number in a header field. `name` must be in lower case.
std::optional<std::uint64_t> numericField(const net::HttpHead& head, const std::string& name, int base) {
    const auto field = head.fields.find(name);
    if (field == head.fields.end()) return {};
    const std::string_view value = field->second;
    return parseInteger<std::uint64_t>(value.substr(base == 16 && value.starts_with("0x") ? 2 : 0), base);
}

Sentence snapshotRefusal(const std::string& server, unsigned status, std::string_view body) {
    if (status == 401)
        return Core::tr("%1 did not accept the credentials (HTTP 401). Check the authentication method, the "
                        "user and the password.",
                        server);
    if (status == 403)
        return Core::tr(
            "%1 does not allow this user to download a snapshot (HTTP 403). Use the superuser, or "
            "on Apache ZooKeeper a user who has all permissions on the root znode.",
            server);
    if (status == 429)
        return Core::tr("%1 has written a snapshot too recently (HTTP 429). By default it allows one every 5 "
                        "minutes (admin.rateLimiterIntervalInMS). Wait, or choose another server.",
                        server);
    if (status == 503)
        return Core::tr("The snapshot command is disabled on %1 (HTTP 503). Set admin.snapshot.enabled=true "
                        "and restart the server.",
                        server);

    const std::string error = health::adminErrorOf(body);
    if (!error.empty()) return Core::tr("%1 did not send a snapshot: %2", server, error);
    return Core::tr("%1 did not send a snapshot (HTTP %2). Check the AdminServer port and the server's log.",
                    server, status);
}

// Takes an HTTP response in pieces, and writes its body to a file if it is a snapshot.
class SnapshotReceiver {
  public:
    explicit SnapshotReceiver(const health::SnapshotRequest& request)
        : server_(client::toString(request.server)), directory_(request.directory),
          files_(directory_ + "/version-2"), partial_(files_ + "/download.partial") {}
    SnapshotReceiver(const SnapshotReceiver&) = delete;
    SnapshotReceiver& operator=(const SnapshotReceiver&) = delete;
    // Removes an incomplete file. The directories are removed only if they are empty.
    ~SnapshotReceiver() {
        if (!started_) return;
        file_.reset();
        std::error_code ignored;
        for (const std::string* const path : {&partial_, &files_, &directory_})
            std::filesystem::remove(pathOf(*path), ignored);
    }

    std::uint64_t received() const { return received_; }
    std::uint64_t size() const { return size_; }
    bool isComplete() const { return file_ && received_ == size_; }

    Result<void> take(std::string_view bytes) {
        if (file_) return write(bytes);

        text_ += bytes;
        if (const auto head = net::parseHttpHead(text_); head && head->status == 200) {
            const auto zxid = numericField(*head, "last_zxid", 16);
            const auto total = numericField(*head, "snapshot_size", 10);
            if (zxid && total) {
                zxid_ = Zxid(static_cast<std::int64_t>(*zxid));
                size_ = *total;
                if (auto created = createFile(); !created) return created;
                return write(std::string_view(text_).substr(head->bytes));
            }
        }

        // The limit of the head also applies to the body of a refusal.
        if (text_.size() > net::kHttpResponseHeadBytes) return refusal();
        return {};
    }

    // Call this when the file is complete or the server has closed the connection.
    Result<void> finish() {
        if (!file_) return refusal();
        if (received_ < size_)
            return makeError(
                Core::tr("The connection to %1 was closed after %2 of %3 {byte|bytes}. Try again.", server_,
                         received_, size_));
        const storage::Compression method = storage::compressionOfContents(magic_);
        if (method == storage::Compression::None && magic_ != kPlainMagic)
            return makeError(Core::tr("The file that %1 sent is not a snapshot.", server_));
        if (auto synced = file_->sync(); !synced) return synced;
        file_.reset();
        return disk_->rename(partial_, files_ + "/" + storage::snapshotName(zxid_, method));
    }

  private:
    Error refusal() const {
        const auto head = net::parseHttpHead(text_);
        if (!head)
            return makeError(Core::tr("%1 is not an HTTP server. Check the AdminServer port.", server_));
        return makeError(snapshotRefusal(server_, head->status, std::string_view(text_).substr(head->bytes)));
    }

    Result<void> createFile() {
        started_ = true;
        if (auto made = disk_->makeDirectories(files_); !made) return made;
        if (const auto room = disk_->freeBytes(files_); room && *room < size_)
            return makeError(Core::tr("The snapshot needs %1 MB, but the disk has only %2 MB free. Choose "
                                      "another directory.",
                                      (size_ >> 20) + 1, *room >> 20));
        auto created = disk_->createPrivate(partial_);
        if (!created) return created.error();
        file_ = std::move(*created);
        return {};
    }

    Result<void> write(std::string_view bytes) {
        if (bytes.size() > size_ - received_)
            return makeError(
                Core::tr("%1 sent more than the %2 {byte|bytes} that it announced.", server_, size_));
        magic_ += bytes.substr(0, kPlainMagic.size() - magic_.size());
        auto written = file_->write(received_, bytes);
        if (written) received_ += bytes.size();
        return written;
    }

    const std::string server_, directory_, files_, partial_;
    const std::unique_ptr<storage::Disk> disk_ = storage::privateDisk();
    std::unique_ptr<storage::File> file_;
    std::string text_;  // The response, until it is known to be a snapshot.
    std::string magic_; // The first four bytes of the file.
    Zxid zxid_;
    std::uint64_t received_ = 0, size_ = 0;
    bool started_ = false;
};

Result<void> checkSnapshotRequest(const health::SnapshotRequest& request) {
    // The AdminServer splits the header at spaces, and reads it as Latin-1.
    const std::string& header = request.authorization;
    if (std::ranges::count(header, ' ') > 1 ||
        !std::ranges::all_of(header, [](char each) { return each >= ' ' && each <= '~'; }))
        return makeError(Core::tr("The AdminServer accepts only users and passwords that consist of "
                                  "printable ASCII characters, without spaces."));
    std::error_code ignored;
    if (std::filesystem::exists(pathOf(request.directory), ignored))
        return makeError(Core::tr("%1 already exists. Choose another directory.", request.directory));
    return {};
}

} // namespace

Result<void> downloadSnapshot(const health::SnapshotRequest& request, const net::Tunnels& tunnels,
                              const health::OnDownloaded& progress) {
    if (auto valid = checkSnapshotRequest(request); !valid) return valid;
    net::Loop loop;
    client::Options connection = request.connection;
    if (connection.tunnel) connection.connect.servers = {request.server}; // The tunnel needs no other port.
    const auto access = std::make_shared<Access>(loop, std::move(connection), tunnels);
    access->timeout = request.timeout;
    access->adminTransport = request.transport;
    access->setServers({}, {});
    Error cancelled{make_error_code(boost::system::errc::operation_canceled),
                    Core::tr("The operation was cancelled.")};

    Channel channel(access, request.server);
    std::optional<Result<void>> safe;
    channel.checkVersion({health::Command::Kind::AdminServer, "snapshot", request.server.port},
                         [&safe](Result<void> result) { safe = std::move(result); });
    while (!safe.has_value()) {
        loop.turn(net::now() + kDownloadProgressEvery);
        if (progress && !progress(0, 0)) return cancelled;
    }
    if (safe->has_error())
        return Error{make_error_code(boost::system::errc::not_supported), safe->error().sentence()};

    SnapshotReceiver receiver(request);
    Result<void> taken;
    std::optional<Response> response;
    // With HTTP/1.0, the server sends no chunks and closes the connection after the response. The request
    // goes to the IP address whose version was read, because a name can have several servers.
    const Exchange exchange(
        *access, request.server, &request.transport, channel.ip(),
        "GET /commands/snapshot?streaming=true HTTP/1.0\r\nHost: " + client::toString(request.server) +
            "\r\nAuthorization: " + request.authorization + "\r\n\r\n",
        [&response](Response last) { response = std::move(last); },
        [&](std::string_view bytes) {
            if (taken) taken = receiver.take(bytes);
        });
    while (taken && !response && !receiver.isComplete()) {
        loop.turn(net::now() + kDownloadProgressEvery);
        if (progress && !progress(receiver.received(), receiver.size())) return cancelled;
    }
    if (!taken) return taken;
    if (!response || !response->problem) return receiver.finish();
    return makeError(Core::tr("The download failed: %1. Check the server's log.", response->problem));
}

} // namespace zk::monitor
