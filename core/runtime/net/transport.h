// Transport: gives one client session (client::SessionClient) its connection, its timer and its thread, the
// loop's.
#pragma once

#include "client/session.h"
#include "ensemble/restrictable_dialer.h"
#include "net/proxy.h"
#include "net/route.h"
#include "net/sasl_stepper.h"
#include "net/sockets.h"
#include "net/sounding.h"
#include "net/tls.h"

#include <map>

namespace zk::net {

class Transport : private StreamUser {
  public:
    // The session is on its way at once; `onStatus` is told each change of it. `tunnels` makes the way where
    // the options ask for one.
    Transport(Loop& loop, client::Options options, std::function<void(const client::Status&)> onStatus,
              const Tunnels& tunnels = nullptr, ensemble::AddressFilter mayDial = nullptr);
    // Drops the connection, without closing the session.
    ~Transport() override;

    // Works with the client, then sends what it asked for in one go.
    void use(const std::function<void(client::Client&)>& work);
    // Closes the session; `done` comes once, when that has happened or `patience` is over. The transport may
    // be destroyed in it.
    void close(Duration patience, std::function<void()> done);
    client::Status status() const { return session_->status(); }
    // Continues the session on this server.
    void moveTo(const client::Address& server);

    // The first exchange on a connection, in which the server opens or resumes the session.
    struct Handshake {
        client::Address server;
        Instant sentAt;
        std::optional<Instant> receivedAt; // This is empty until the server responds.
    };
    // Returns the handshake of the current connection, or nothing if there is no connection.
    const std::optional<Handshake>& handshake() const { return handshake_; }
    // Calls `done` once, in a later turn of the loop, when no handshake or login is in progress or `timeout`
    // has passed. A session that is closed earlier may remain on the server until it expires.
    void awaitHandshake(Duration timeout, std::function<void()> done);

  private:
    void sendHandshake();
    void received(std::string_view bytes) override;
    void secured(const TlsPeer& peer) override;
    void handshakeFailed(TlsFault fault) override;
    void lost(const Sentence& why) override;
    void pump();
    void runStep(client::LoginStep step);
    using Found = std::function<void(const client::Address& at)>;
    void find(const client::Address& server, Found found);
    bool followMembers();
    void dial(const client::Address& server, const client::Address& at);
    void sound(const client::Address& server, const client::Address& at);
    void dialled(const client::Address& address, std::unique_ptr<Stream> stream);
    Result<std::shared_ptr<const TlsContext>> tlsContext();

    Loop& loop_;
    const ensemble::AddressFilter mayDial_; // It may be null.
    const std::optional<TlsOptions> tlsOptions_;
    std::unique_ptr<TlsSource> tls_;       // null: plain, or its files could not be read yet
    const std::shared_ptr<Route> route_;   // null: the servers are called directly
    const bool lost_;                      // a tunnel is asked for and nobody makes one
    std::vector<client::Address> members_; // Of a target, as the session knows them. Otherwise empty.
    std::unique_ptr<client::SessionClient> session_;
    std::unique_ptr<ClientDial> dial_;
    std::unique_ptr<Stream> stream_;
    std::unique_ptr<Sounding> sounding_;
    std::unique_ptr<SaslStepper> stepper_; // Runs the latest blocking step of the login.
    std::string out_;
    bool certificateRejected_ =
        false; // If true, the server has rejected the certificate and not the session.
    Timer wake_, dialLater_, closing_;
    std::function<void()> closed_, afterHandshake_;
    std::optional<Handshake> handshake_;
    std::optional<client::Address> server_;    // whom the last attempt is for
    std::map<std::string, std::size_t> dials_; // by server: each address of a name has its turn
    std::uint64_t attempt_ = 0;                // to connect: what was found for an older one is not used
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true); // for what was posted to the loop
};

} // namespace zk::net
