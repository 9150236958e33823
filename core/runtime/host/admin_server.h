// AdminServer: the operators' commands and the metrics of one run of a server, over HTTP. Only there where
// the zoo.cfg asks for it (admin.enableServer, metricsProvider.className). The text is protocol/admin's, the
// transport HttpServer's.
#pragma once

#include "host/turn.h"
#include "net/http_server.h"
#include "storage/compression.h"
#include "storage/disk.h"

namespace zk::host {

class AdminServer {
  public:
    // What cannot be opened is warned of, as Apache does, and the server runs without. `disk` outlives this.
    AdminServer(Turn& turn, net::Loop& loop, const config::ServerConfig& config, storage::Disk& disk,
                storage::Compression compression);
    // Returns the reason why a configured port is not open, or an empty message.
    const Sentence& problem() const { return problem_; }

  private:
    void report(trace::Severity severity, const Sentence& problem);
    std::unique_ptr<net::HttpServer>
    open(net::Loop& loop, const config::Endpoint& at, Duration idleTimeout, const Sentence& purpose,
         void (AdminServer::*handle)(const net::HttpRequest&, const net::HttpServer::Answer&),
         net::HttpServer::Secure secure = {});
    // Loads the stores for HTTPS. The result is an empty function if the AdminServer uses only HTTP.
    Result<net::HttpServer::Secure> loadTls();
    void command(const net::HttpRequest& request, const net::HttpServer::Answer& answer);
    void metrics(const net::HttpRequest& request, const net::HttpServer::Answer& answer);
    void snapshot(const admin::CommandRequest& request, const net::HttpServer::Answer& answer);
    net::HttpResponse snapshotFile(Zxid zxid, bool streaming);

    Turn& turn_;
    const config::ServerConfig& config_;
    storage::Disk& disk_;
    const storage::Compression compression_; // of the snapshots that are written
    std::unique_ptr<net::HttpServer> commands_, metrics_;
    Sentence problem_;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // for a snapshot that is being taken
};

} // namespace zk::host
