// What an examination says of what it saw: outcome, result and advice of each step. No sockets here.
#pragma once

#include "ensemble/examiner.h"
#include "examine/probe.h"

namespace zk::examine {

ensemble::Finding ofLookup(const Result<std::vector<std::string>>& addresses, const std::string& host);
ensemble::Finding ofConnecting(const Probe::Outcome& seen, const client::Address& server, bool tunnelled);
// `plainly`: what came of asking in clear, where the handshake had failed.
ensemble::Finding ofTls(const Probe::Outcome& seen, const Probe::Outcome* plainly,
                        const client::Options& options);
// `securely`: what came of asking by TLS, where asking in clear gave no answer. `trouble`: what the tunnel
// knows.
ensemble::Finding ofWord(const Probe::Outcome& seen, const Probe::Outcome* securely, const Sentence& trouble,
                         Duration patience);
ensemble::Finding ofSession(const client::Status& status, const client::Options& options, Duration patience);
ensemble::Finding ofAuthentication(const std::vector<std::string>& accepted, const client::Status& status);
ensemble::Finding ofRead(const Result<client::Data>& read, const client::Options& options);

ensemble::Finding skipped(ensemble::Step step, const Sentence& why);

} // namespace zk::examine
