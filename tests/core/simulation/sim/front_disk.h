// FrontDisk forwards every call to another disk. Tests derive from it to inject a single fault.
#pragma once

#include "storage/disk.h"

#include <memory>
#include <string>
#include <utility>

namespace zk::sim {

class FrontFile : public storage::File {
  public:
    explicit FrontFile(std::unique_ptr<storage::File> behind) : behind_(std::move(behind)) {}

    Result<void> write(std::uint64_t offset, std::string_view bytes) override {
        return behind_->write(offset, bytes);
    }
    Result<void> sync() override { return behind_->sync(); }
    Result<void> truncate(std::uint64_t size) override { return behind_->truncate(size); }
    Result<std::uint64_t> size() override { return behind_->size(); }
    Result<std::string> read(std::uint64_t offset, std::size_t size) override {
        return behind_->read(offset, size);
    }

  private:
    std::unique_ptr<storage::File> behind_;
};

class FrontDisk : public storage::Disk {
  public:
    explicit FrontDisk(storage::Disk& behind) : behind_(behind) {}

    Result<std::unique_ptr<storage::File>> open(const std::string& path) override {
        return inFront(path, behind_.open(path));
    }
    Result<std::unique_ptr<storage::File>> create(const std::string& path) override {
        return inFront(path, behind_.create(path));
    }
    Result<void> makeDirectories(const std::string& path) override { return behind_.makeDirectories(path); }
    Result<std::vector<std::string>> list(const std::string& path) override { return behind_.list(path); }
    Result<bool> exists(const std::string& path) override { return behind_.exists(path); }
    Result<void> remove(const std::string& path) override { return behind_.remove(path); }
    Result<void> rename(const std::string& from, const std::string& to) override {
        return behind_.rename(from, to);
    }
    Result<void> syncDirectory(const std::string& path) override { return behind_.syncDirectory(path); }
    Result<std::unique_ptr<storage::DirectoryLock>> lock(const std::string& directory) override {
        return behind_.lock(directory);
    }
    Result<std::uint64_t> freeBytes(const std::string& path) override { return behind_.freeBytes(path); }

  protected:
    // Returns the file object that callers receive for an opened file.
    virtual std::unique_ptr<storage::File> inFront(const std::string& /*path*/,
                                                   std::unique_ptr<storage::File> file) {
        return file;
    }

  private:
    Result<std::unique_ptr<storage::File>> inFront(const std::string& path,
                                                   Result<std::unique_ptr<storage::File>> file) {
        if (!file) return file;
        return inFront(path, std::move(*file));
    }

    storage::Disk& behind_;
};

} // namespace zk::sim
