// Defines which keys of zoo.cfg a user may set in a lab, and their defaults there. config/keys.h describes
// and validates the keys. The functions only compute text, so they may be called on any thread.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::ensemble {

// Returns the settings in which a new lab differs from a server's defaults.
const LabSettings& labDefaults();
// Returns true if the lab itself sets this key, such as a port, a directory or the list of servers.
bool isManagedKey(std::string_view key);
// Fails with config::Errc::BadValue, naming the key, if a lab cannot have this setting. An empty value, which
// restores the default, is valid for every key that can be set. Conflicts between settings are not detected.
Result<void> checkLabSetting(const std::string& key, const std::string& value);
// Returns the address as a lab stores it, with "localhost" and ::1 as 127.0.0.1. Fails with
// config::Errc::BadValue if it is not an IP address.
Result<std::string> parseListenAddress(std::string_view text);

// Returns a warning if the lab is open to other machines without authentication. Otherwise it is empty.
Sentence exposureWarning(const LabSetup& setup);

// Returns a warning for each way in which the servers differ from their files or from each other.
std::vector<Sentence> configurationWarnings(const EnsembleView& lab);
// Returns a warning for each of the `changes` that has no effect, because it configures a feature that
// neither they nor the lab's `current` settings enable.
std::vector<Sentence> disabledFeatureWarnings(const LabSettings& changes, const LabSettings& current);

// Returns the address of the client ports, as in LabChange::listenAddress. It may be a loopback address.
std::string listenAddressOf(const EnsembleView& lab);
// Completes the `edits` of a form that displayed `shown`. Each other key that is pending `now` gets its
// displayed value, so that the change does not also apply a value that the user has not seen.
LabChange withShownValues(LabChange edits, const EnsembleView& shown, const EnsembleView& now);

} // namespace zk::ensemble
