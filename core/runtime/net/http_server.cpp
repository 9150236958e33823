#include "net/http_server.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/time_format.h"
#include "net/clock.h"
#include "net/http_head.h"

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

namespace zk::net {

namespace http = boost::beast::http;
using boost::system::error_code;

namespace {

std::map<std::string, std::string> queryOf(std::string_view text) {
    std::map<std::string, std::string> query;
    for (std::string_view value : listItems(text, '&')) {
        const std::string_view name = takeUntil(value, '=');
        query.emplace(urlDecoded(name), urlDecoded(value));
    }
    return query;
}

std::string head(const HttpResponse& response, std::uint64_t size, bool keepAlive) {
    std::string text =
        "HTTP/1.1 " + std::to_string(response.status) + ' ' +
        std::string(http::obsolete_reason(http::int_to_status(static_cast<unsigned>(response.status)))) +
        "\r\nDate: " + utcText(wallNow(), "%a, %d %b %Y %H:%M:%S GMT") + "\r\n";
    if (!response.contentType.empty()) text += "Content-Type: " + response.contentType + "\r\n";
    for (const auto& [name, value] : response.headers)
        text += name + ": " + value + "\r\n";
    text += "Content-Length: " + std::to_string(size) + "\r\nServer: viv/" VIV_VERSION "\r\n";
    if (!keepAlive) text += "Connection: close\r\n";
    return text + "\r\n";
}

} // namespace

std::optional<HttpHead> parseHttpHead(std::string_view response) {
    http::response_parser<http::string_body> parser;
    parser.header_limit(kHttpResponseHeadBytes);
    parser.skip(true);
    error_code error;
    HttpHead parsed;
    parsed.bytes = parser.put(
        boost::asio::buffer(response.data(), std::min(response.size(), kHttpResponseHeadBytes)), error);
    if (error || !parser.is_header_done()) return std::nullopt;
    parsed.status = parser.get().result_int();
    for (const auto& field : parser.get())
        parsed.fields.emplace(lowered(std::string(field.name_string())), std::string(field.value()));
    return parsed;
}

struct HttpServer::Connection : StreamUser, std::enable_shared_from_this<Connection> {
    using Parser = http::request_parser<http::string_body>;

    Connection(HttpServer& of, std::uint64_t number, std::unique_ptr<Stream> open)
        : owner(&of), id(number), stream(std::move(open)), deadline(of.loop_) {}

    void start() {
        stream->start(*this, out);
        next();
    }

    // Waits for a request, for as long as the idle timeout.
    void next() {
        parser = std::make_unique<Parser>();
        parser->header_limit(kHttpHeaderBytes);
        parser->body_limit(kHttpBodyBytes);
        busy = false;
        more = nullptr;
        deadline.at(now() + owner->idleTimeout_, [this] { owner->remove(id); });
        parse();
    }

    void received(std::string_view bytes) override {
        in += bytes;
        parse();
    }

    void parse() {
        const auto alive = shared_from_this();
        while (!busy && !in.empty()) {
            error_code error;
            parser->eager(true);
            const std::size_t taken = parser->put(boost::asio::buffer(in), error);
            in.erase(0, taken);
            if (error == http::error::need_more) return;
            if (error) return refuse(error);
            if (parser->is_done()) return handle();
            if (taken == 0) return;
        }
    }

    void refuse(error_code error) {
        HttpResponse response;
        response.status = error == http::error::header_limit ? 431
                          : error == http::error::body_limit ? 413
                                                             : 400;
        response.contentType = "text/plain;charset=utf-8";
        response.body = "Invalid HTTP request: " + error.message() + "\n";
        busy = true;
        stream->pause();
        keepAlive = false;
        answer(std::move(response));
    }

    // Nothing is read until the answer has gone: the requests behind this one wait, and so does the end of a
    // client that has closed its half of the connection.
    void handle() {
        busy = true;
        stream->pause();
        const auto& message = parser->get();
        keepAlive = message.keep_alive();
        withoutBody = message.method() == http::verb::head;
        HttpRequest request;
        const std::string_view target(message.target().data(), message.target().size());
        const auto mark = target.find('?');
        request.method = std::string(message.method_string());
        request.path = urlDecoded(target.substr(0, mark), '+');
        if (mark != std::string_view::npos) request.query = queryOf(target.substr(mark + 1));
        if (const auto field = message.find(http::field::authorization); field != message.end())
            request.authorization = std::string(field->value());
        request.address = stream->address();
        owner->handler_(request, [weak = weak_from_this()](HttpResponse response) {
            if (const auto self = weak.lock(); self && self->owner != nullptr)
                self->answer(std::move(response));
        });
    }

    void answer(HttpResponse response) {
        const auto alive = shared_from_this();
        const std::uint64_t size = response.more ? response.size : response.body.size();
        if (stream->tls() != nullptr) // Apache ZooKeeper sends the same value.
            response.headers.emplace_back("Strict-Transport-Security", "max-age=86400; includeSubDomains");
        out += head(response, size, keepAlive);
        if (!withoutBody) {
            out += response.body;
            more = std::move(response.more);
        }
        withoutBody = false;
        deadline.at(now() + owner->idleTimeout_, [this] { owner->remove(id); });
        stream->flush();
    }

    void drained() override {
        const auto alive = shared_from_this();
        if (owner == nullptr || !busy) return;
        if (more) {
            const std::size_t before = out.size();
            if (!more(out)) return owner->remove(id);
            if (out.size() > before) {
                deadline.at(now() + owner->idleTimeout_, [this] { owner->remove(id); });
                owner->loop_.post([alive] {
                    if (alive->owner != nullptr) alive->stream->flush();
                });
                return;
            }
        }
        // The stream is in the middle of telling us: it is closed, or read on, afterwards.
        owner->loop_.post([alive] {
            if (alive->owner == nullptr) return;
            if (!alive->keepAlive) return alive->owner->remove(alive->id);
            alive->stream->resume();
            alive->next();
        });
    }

    void lost(const Sentence&) override { owner->remove(id); }

    HttpServer* owner; // null once it is removed
    const std::uint64_t id;
    std::unique_ptr<Stream> stream;
    Timer deadline;
    std::unique_ptr<Parser> parser;
    std::string in, out;
    std::function<bool(std::string&)> more;
    bool busy = false, keepAlive = true, withoutBody = false;
};

HttpServer::HttpServer(Loop& loop, std::unique_ptr<Listener> listener, Duration idleTimeout, Handler handler,
                       Trouble trouble, Secure secure)
    : loop_(loop), listener_(std::move(listener)), idleTimeout_(idleTimeout), handler_(std::move(handler)),
      secure_(std::move(secure)) {
    listener_->accept([this](std::unique_ptr<Stream> stream) { accepted(std::move(stream)); },
                      std::move(trouble), Listener::Callers::Clients);
}

HttpServer::~HttpServer() {
    while (!connections_.empty())
        remove(connections_.begin()->first);
}

void HttpServer::accepted(std::unique_ptr<Stream> stream) {
    if (connections_.size() >= kHttpConnections) return;
    if (secure_) stream->secure(secure_());
    const std::uint64_t id = ++lastId_;
    const auto connection = std::make_shared<Connection>(*this, id, std::move(stream));
    connections_.emplace(id, connection);
    connection->start();
}

void HttpServer::remove(std::uint64_t id) {
    const auto place = connections_.find(id);
    if (place == connections_.end()) return;
    const auto connection = std::move(place->second);
    connections_.erase(place);
    connection->owner = nullptr;
    connection->deadline.cancel();
    connection->stream->close();
    loop_.post([connection] {}); // it may be in the middle of a call
}

} // namespace zk::net
