// SavedLabs: the labs that a person keeps by name. The name is that of the directory, so that what is there
// is the list:
//
//     HOME/lab    the first one, "lab"        HOME/labs/NAME    every other
//
// Whatever changes a lab holds its locks meanwhile: one that somebody has open, as a whole or a server of it,
// is left as it is. Every call may block.
#pragma once

#include "ensemble/ensemble.h"
#include "lab/ports.h"
#include "storage/disk.h"

namespace zk::lab {

class SavedLabs {
  public:
    // `home`: empty for the directory of this program in the user's data.
    explicit SavedLabs(PortIsFree isFree, std::string home = {},
                       std::unique_ptr<storage::Disk> disk = storage::privateDisk());

    // Where it stands, or would; an empty name is that of the first. Errors: a name that a directory cannot
    // have.
    Result<std::string> directoryOf(const std::string& name) const;
    // `directory` as a whole path, or where it is empty, that of the lab with this name.
    Result<std::string> placeOf(const std::string& directory, const std::string& name = {}) const;

    Result<std::vector<ensemble::SavedLab>> list() const;
    // These are described at Stage.
    std::vector<ensemble::SavedLab> listUnsaved() const;
    Result<ensemble::LabContents> read(const std::string& name) const;
    std::uint16_t findClientPorts(std::uint16_t from, int count) const;
    // The same options, but that a lab which is not there yet has client ports of its own.
    // If `claim` is given, it replaces the check of each port, and can reserve the port for the caller.
    ensemble::LabOptions withPorts(ensemble::LabOptions options, const std::string& directory,
                                   const PortIsFree& claim = {}) const;
    Result<void> create(const ensemble::LabOptions& options) const;
    Result<void> rename(const std::string& name, const std::string& newName) const;
    // If `directory` is given, these three work on the lab in it, and use `name` only in their messages.
    Result<void> clone(const std::string& name, const ensemble::LabOptions& copy,
                       const std::string& directory = {}) const;
    Result<void> wipe(const std::string& name, const std::string& directory = {}) const;
    Result<void> remove(const std::string& name, const std::string& directory = {}) const;
    // Describes the lab in this directory. It has no servers if there is none, or if it cannot be read.
    ensemble::SavedLab look(const std::string& name, const std::string& directory) const;

  private:
    struct Held;
    Result<Held> hold(const std::string& name, const Sentence& failure, const std::string& place = {}) const;
    Result<std::string> newPlace(const std::string& name) const;
    std::set<std::uint16_t> savedClientPorts() const;

    const PortIsFree isFree_;
    const std::string home_;
    const std::unique_ptr<storage::Disk> disk_;
};

} // namespace zk::lab
