#include "host/admin_server.h"

#include "admin/commands.h"
#include "admin/prometheus.h"
#include "admin/remote_access.h"
#include "config/environment.h"
#include "net/tls.h"

namespace zk::host {

namespace {

constexpr Duration kMetricsIdle = std::chrono::seconds(30);
constexpr std::size_t kPiece = 256 * 1024;
constexpr const char* kAllowed = "GET, HEAD, POST, TRACE, OPTIONS";

net::HttpResponse plain(int status, std::string text) {
    net::HttpResponse response;
    response.status = status;
    response.contentType = "text/plain;charset=utf-8";
    response.body = std::move(text);
    return response;
}

net::HttpResponse json(admin::CommandResponse answer) {
    net::HttpResponse response;
    response.status = answer.status;
    response.contentType = "application/json";
    response.body = std::move(answer.json);
    return response;
}

// What every method but GET, HEAD and, where it is a command's, POST gets; null for those.
std::optional<net::HttpResponse> refusedMethod(const std::string& method) {
    if (method == "GET" || method == "HEAD" || method == "POST") return {};
    if (method == "OPTIONS") {
        net::HttpResponse response;
        response.headers.emplace_back("Allow", kAllowed);
        return response;
    }
    return plain(method == "TRACE" ? 403 : 405, "");
}

} // namespace

AdminServer::AdminServer(Turn& turn, net::Loop& loop, const config::ServerConfig& config, storage::Disk& disk,
                         storage::Compression compression)
    : turn_(turn), config_(config), disk_(disk), compression_(compression) {
    const auto& admin = config.admin;
    if (auto secure = loadTls(); !secure)
        report(trace::Severity::Error,
               Core::tr("The server will run without the AdminServer, because HTTPS is not available: %1",
                        secure.error()));
    else if (admin.enabled)
        commands_ = open(loop, admin.at, admin.idleTimeout, Core::tr("AdminServer port"),
                         &AdminServer::command, std::move(*secure));
    if (config.prometheus.enabled)
        metrics_ = open(loop, config.prometheus.at, kMetricsIdle, Core::tr("Prometheus metrics port"),
                        &AdminServer::metrics);
}

void AdminServer::report(trace::Severity severity, const Sentence& problem) {
    turn_.log(severity, problem);
    problem_ = problem_ ? Core::tr("%1 %2", problem_, problem) : problem;
}

Result<net::HttpServer::Secure> AdminServer::loadTls() {
    if (!config_.admin.usesTls()) return net::HttpServer::Secure();
    TlsOptions options = config_.peers.tls;
    options.clientAuth = config_.admin.needClientAuth ? ClientAuth::Need : ClientAuth::None;
    auto opened = net::TlsSource::open(options, net::TlsContext::Side::Server, "ssl.quorum");
    if (!opened) return opened.error();
    return net::HttpServer::Secure([this, source = std::shared_ptr<net::TlsSource>(std::move(*opened))] {
        Sentence trouble, news;
        auto context = source->context(trouble, news);
        if (!trouble.empty()) turn_.log(trace::Severity::Warning, std::move(trouble));
        if (!news.empty()) turn_.log(trace::Severity::Info, std::move(news));
        return net::Security{std::move(context), {}, !config_.admin.forceHttps, config_.admin.idleTimeout};
    });
}

std::unique_ptr<net::HttpServer>
AdminServer::open(net::Loop& loop, const config::Endpoint& at, Duration idleTimeout, const Sentence& purpose,
                  void (AdminServer::*handle)(const net::HttpRequest&, const net::HttpServer::Answer&),
                  net::HttpServer::Secure secure) {
    auto listener = net::Listener::open(loop, at.host, at.port, 0, purpose);
    if (!listener) {
        report(trace::Severity::Warning,
               Core::tr("%1 The server will run without this port.", listener.error()));
        return nullptr;
    }
    turn_.log(trace::Severity::Info, Core::tr("The %1 is %2 on the address %3", purpose, (*listener)->port(),
                                              at.host.empty() ? std::string("0.0.0.0") : at.host));
    return std::make_unique<net::HttpServer>(
        loop, std::move(*listener), idleTimeout,
        [this, handle](const net::HttpRequest& request, const net::HttpServer::Answer& answer) {
            if (auto refused = refusedMethod(request.method)) return answer(std::move(*refused));
            (this->*handle)(request, answer);
        },
        [this](Sentence trouble) { turn_.log(trace::Severity::Warning, std::move(trouble)); },
        std::move(secure));
}

void AdminServer::command(const net::HttpRequest& request, const net::HttpServer::Answer& answer) {
    const std::string& url = config_.admin.commandUrl;
    if (request.path != url && !request.path.starts_with(url + "/"))
        return answer(plain(404, "Not found. The admin commands are at " + url + "\n"));
    const std::string name =
        request.path.size() > url.size() ? request.path.substr(url.size() + 1) : std::string();
    const admin::CommandRow* const row = admin::findCommand(name);
    const bool post = request.method == "POST";
    if (post != (row != nullptr && row->post) && (post || row != nullptr))
        return answer(plain(405, "HTTP method " + request.method + " is not supported by this command\n"));
    if (name.empty()) {
        net::HttpResponse page = plain(200, admin::indexPage(url));
        page.contentType = "text/html;charset=utf-8";
        return answer(std::move(page));
    }
    const admin::CommandRequest asked{name, post, request.query, request.authorization, request.address};
    if (auto refused = admin::remoteRefusal(asked, config_.whitelist); refused && config::runsInImage())
        return answer(json(std::move(*refused)));

    server::Node::Commanded done = turn_.node().command(asked);
    turn_.again(); // a command may have made duties
    if (done.snapshot) return snapshot(asked, answer);
    answer(json(std::move(done.response)));
}

void AdminServer::snapshot(const admin::CommandRequest& request, const net::HttpServer::Answer& answer) {
    const auto wish = request.arguments.find("streaming");
    const bool streaming = wish == request.arguments.end() || wish->second == "true";
    turn_.node().takeSnapshot(
        [this, alive = std::weak_ptr(alive_), streaming, answer](std::optional<Zxid> zxid) {
            if (alive.expired()) return;
            answer(zxid ? snapshotFile(*zxid, streaming)
                        : json(admin::failed("snapshot", 500,
                                             "The snapshot was not written. See the server's log")));
        });
}

// A snapshot that is durable, as its file's bytes or as a word that it is there.
net::HttpResponse AdminServer::snapshotFile(Zxid zxid, bool streaming) {
    const std::string path = config_.dataDir + "/version-2/" + storage::snapshotName(zxid, compression_);
    auto opened = disk_.openToRead(path);
    const auto size = opened ? (*opened)->size() : Result<std::uint64_t>(opened.error());
    if (!size || *size == 0) return json(admin::plain("snapshot", 500));
    net::HttpResponse response = json(admin::plain("snapshot", 200));
    response.headers = {{"last_zxid", hex(zxid)}, {"snapshot_size", std::to_string(*size)}};
    if (!streaming) return response;
    response.contentType = "application/octet-stream";
    response.body.clear();
    response.size = *size;
    response.more = [file = std::shared_ptr(std::move(*opened)), offset = std::uint64_t{0},
                     end = *size](std::string& out) mutable {
        if (offset == end) return true;
        const auto piece =
            file->read(offset, static_cast<std::size_t>(std::min<std::uint64_t>(kPiece, end - offset)));
        if (!piece || piece->empty()) return false;
        offset += piece->size();
        out += *piece;
        return true;
    };
    return response;
}

void AdminServer::metrics(const net::HttpRequest& request, const net::HttpServer::Answer& answer) {
    if (request.path != "/metrics") return answer(plain(404, "Not found. The metrics are at /metrics\n"));
    if (request.method == "POST") return answer(plain(405, "HTTP method POST is not supported here\n"));
    net::HttpResponse response =
        plain(200, admin::prometheusText(turn_.node().status(admin::partsOf("mntr"))));
    response.contentType = "text/plain; version=0.0.4; charset=utf-8";
    answer(std::move(response));
}

} // namespace zk::host
