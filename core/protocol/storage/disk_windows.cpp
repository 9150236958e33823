// The disk of Windows. A sync is FlushFileBuffers; names are durable with the journal of NTFS, so
// syncDirectory has nothing to do. A directory is locked by a file that this process has open for writing and
// that others may only read: it holds the owner's process id, and the system gives it free with the process.
#if defined(_WIN32)

#include "storage/data_disk.h"
#include "storage/disk.h"
#include "storage/disk_error.h"
#include "storage/file_status.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#if !defined(NOMINMAX)
#define NOMINMAX
#endif
#define WIN32_LEAN_AND_MEAN
#include <windows.h>

namespace zk::storage {

namespace {

std::wstring wide(const std::string& text) {
    const int size = MultiByteToWideChar(CP_UTF8, 0, text.data(), static_cast<int>(text.size()), nullptr, 0);
    std::wstring result(static_cast<std::size_t>(size), L'\0');
    MultiByteToWideChar(CP_UTF8, 0, text.data(), static_cast<int>(text.size()), result.data(), size);
    return result;
}

std::string narrow(const wchar_t* text) {
    const int size = WideCharToMultiByte(CP_UTF8, 0, text, -1, nullptr, 0, nullptr, nullptr);
    std::string result(static_cast<std::size_t>(size), '\0');
    WideCharToMultiByte(CP_UTF8, 0, text, -1, result.data(), size, nullptr, nullptr);
    result.resize(result.size() - 1); // the zero at its end
    return result;
}

// The name as the system's calls take it, however long it is: from some 250 letters on only with \\?\ before
// it, and then it has to be whole and without "/".
std::wstring systemName(const std::string& path) {
    constexpr std::size_t plainMost = 240;
    const std::wstring name = wide(path);
    std::wstring whole(GetFullPathNameW(name.c_str(), 0, nullptr, nullptr), L'\0');
    whole.resize(GetFullPathNameW(name.c_str(), static_cast<DWORD>(whole.size()), whole.data(), nullptr));
    if (whole.size() < plainMost || whole.starts_with(L"\\\\?\\")) return name;
    return whole.starts_with(L"\\\\") ? L"\\\\?\\UNC" + whole.substr(1) : L"\\\\?\\" + whole;
}

Sentence withAdvice(const Sentence& failure, DWORD code) {
    switch (code) {
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL: return Core::tr("%1; free some disk space", failure);
    case ERROR_ACCESS_DENIED:
    case ERROR_WRITE_PROTECT:
        return Core::tr("%1; give this user write permission, or choose another directory", failure);
    case ERROR_SHARING_VIOLATION: return Core::tr("%1; close the program that is using the file", failure);
    default: return failure;
    }
}

// "cannot write C:/data/log.1: there is not enough space on the disk (112); free some disk space"
Error systemError(DiskOperation operation, const std::string& path, DWORD code = GetLastError()) {
    wchar_t text[256] = L"";
    const DWORD size = FormatMessageW(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS, nullptr,
                                      code, 0, text, 256, nullptr);
    std::string reason = size > 0 ? narrow(text) : std::string();
    while (!reason.empty() && (reason.back() == '\n' || reason.back() == '\r' || reason.back() == '.'))
        reason.pop_back();
    const bool missing = code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND;
    const Sentence cause = reason.empty() ? Core::tr("Windows error %1", code)
                                          : Sentence::data(reason + " (" + std::to_string(code) + ")");
    return {missing ? Errc::Missing : Errc::Io, withAdvice(describeFailure(operation, path, cause), code)};
}

// Calls `attempt` until it returns true, for up to two seconds. Virus scanners, the indexer and backup
// programs briefly open new files, and a rename or deletion fails meanwhile. GetLastError() has the last
// failure.
template <class Attempt>
bool retryWhileBusy(Attempt attempt) {
    constexpr DWORD longestPauseMs = 1024;
    for (DWORD pauseMs = 1; !attempt(); pauseMs *= 2) {
        const DWORD code = GetLastError();
        if (pauseMs > longestPauseMs || (code != ERROR_ACCESS_DENIED && code != ERROR_SHARING_VIOLATION))
            return false;
        Sleep(pauseMs);
    }
    return true;
}

// A handle that closes itself.
class Handle {
  public:
    explicit Handle(HANDLE value) : value_(value) {}
    Handle(Handle&& other) noexcept : value_(std::exchange(other.value_, INVALID_HANDLE_VALUE)) {}
    Handle& operator=(Handle&&) = delete;
    ~Handle() {
        if (value_ != INVALID_HANDLE_VALUE) CloseHandle(value_);
    }
    HANDLE get() const { return value_; }

  private:
    HANDLE value_;
};

Result<BY_HANDLE_FILE_INFORMATION> informationAbout(const std::string& path) {
    const Handle handle(CreateFileW(systemName(path).c_str(), 0,
                                    FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                    OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    BY_HANDLE_FILE_INFORMATION information{};
    if (handle.get() == INVALID_HANDLE_VALUE || !GetFileInformationByHandle(handle.get(), &information))
        return systemError(DiskOperation::Stat, path);
    return information;
}

OVERLAPPED at(std::uint64_t offset) {
    OVERLAPPED place{};
    place.Offset = static_cast<DWORD>(offset);
    place.OffsetHigh = static_cast<DWORD>(offset >> 32);
    return place;
}

class WindowsFile : public File {
  public:
    WindowsFile(Handle handle, std::string path) : handle_(std::move(handle)), path_(std::move(path)) {}

    Result<void> write(std::uint64_t offset, std::string_view bytes) override {
        while (!bytes.empty()) {
            OVERLAPPED place = at(offset);
            DWORD written = 0;
            const auto size = static_cast<DWORD>(std::min<std::size_t>(bytes.size(), kMost));
            if (!WriteFile(handle_.get(), bytes.data(), size, &written, &place))
                return systemError(DiskOperation::Write, path_);
            bytes.remove_prefix(written);
            offset += written;
        }
        return {};
    }

    Result<void> sync() override {
        if (!FlushFileBuffers(handle_.get())) return systemError(DiskOperation::Sync, path_);
        return {};
    }

    Result<void> truncate(std::uint64_t size) override {
        FILE_END_OF_FILE_INFO end{};
        end.EndOfFile.QuadPart = static_cast<LONGLONG>(size);
        if (!SetFileInformationByHandle(handle_.get(), FileEndOfFileInfo, &end, sizeof end))
            return systemError(DiskOperation::Truncate, path_);
        return {};
    }

    Result<std::uint64_t> size() override {
        LARGE_INTEGER size{};
        if (!GetFileSizeEx(handle_.get(), &size)) return systemError(DiskOperation::Stat, path_);
        return static_cast<std::uint64_t>(size.QuadPart);
    }

    Result<std::string> read(std::uint64_t offset, std::size_t size) override {
        const auto whole = this->size();
        if (!whole) return whole.error();
        if (offset >= *whole) return std::string();
        std::string bytes(static_cast<std::size_t>(std::min<std::uint64_t>(size, *whole - offset)), '\0');
        std::size_t filled = 0;
        while (filled < bytes.size()) {
            OVERLAPPED place = at(offset + filled);
            DWORD got = 0;
            const auto most = static_cast<DWORD>(std::min<std::size_t>(bytes.size() - filled, kMost));
            if (!ReadFile(handle_.get(), bytes.data() + filled, most, &got, &place)) {
                if (GetLastError() == ERROR_HANDLE_EOF) break;
                return systemError(DiskOperation::Read, path_);
            }
            if (got == 0) break;
            filled += got;
        }
        bytes.resize(filled);
        return bytes;
    }

  private:
    static constexpr std::size_t kMost = 1 << 30; // of one call

    Handle handle_;
    std::string path_;
};

std::string lockFile(const std::string& directory) {
    return directory + "/vivarium.lock";
}

// As the lock's file says; empty where it says nothing yet.
std::string ownerIn(const std::string& path) {
    Handle handle(CreateFileW(systemName(path).c_str(), GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE,
                              nullptr, OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr));
    if (handle.get() == INVALID_HANDLE_VALUE) return {};
    const auto text = WindowsFile(std::move(handle), path).read(0, 31);
    return text ? text->substr(0, text->find('\n')) : std::string();
}

class WindowsLock : public DirectoryLock {
  public:
    explicit WindowsLock(WindowsFile file) : file_(std::move(file)) {}

  private:
    WindowsFile file_; // closing it frees the lock
};

class WindowsDisk : public Disk {
  public:
    Result<std::unique_ptr<File>> open(const std::string& path) override {
        return openFile(DiskOperation::Open, path, OPEN_EXISTING);
    }
    Result<std::unique_ptr<File>> openToRead(const std::string& path) override {
        return openFile(DiskOperation::Read, path, OPEN_EXISTING, GENERIC_READ);
    }
    Result<std::unique_ptr<File>> create(const std::string& path) override {
        return openFile(DiskOperation::Create, path, CREATE_ALWAYS);
    }

    // Without a model, the file inherits the access control list of its folder, even if it is private.
    Result<std::unique_ptr<File>> createNew(const std::string& path,
                                            const Permissions& permissions) override {
        const std::wstring model = systemName(permissions.like);
        DWORD size = 0;
        if (!permissions.like.empty())
            GetFileSecurityW(model.c_str(), DACL_SECURITY_INFORMATION, nullptr, 0, &size);
        std::vector<char> descriptor(size);
        SECURITY_ATTRIBUTES security{sizeof security, nullptr, FALSE};
        if (size > 0 &&
            GetFileSecurityW(model.c_str(), DACL_SECURITY_INFORMATION, descriptor.data(), size, &size))
            security.lpSecurityDescriptor = descriptor.data();
        auto file =
            openFile(DiskOperation::Create, path, CREATE_NEW, GENERIC_READ | GENERIC_WRITE, &security);
        if (!file && GetFileAttributesW(systemName(path).c_str()) != INVALID_FILE_ATTRIBUTES)
            return Error{Errc::Exists, file.error().sentence()};
        return file;
    }

    Result<std::string> resolve(const std::string& path) override {
        const std::wstring name = systemName(path);
        const DWORD attributes = GetFileAttributesW(name.c_str());
        if (attributes == INVALID_FILE_ATTRIBUTES) return path;
        if ((attributes & FILE_ATTRIBUTE_DIRECTORY) != 0) return notRegularError(path);
        if ((attributes & FILE_ATTRIBUTE_REPARSE_POINT) == 0) return path;
        const Handle handle(CreateFileW(name.c_str(), 0,
                                        FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr,
                                        OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr));
        if (handle.get() == INVALID_HANDLE_VALUE) return systemError(DiskOperation::Replace, path);
        std::wstring target(GetFinalPathNameByHandleW(handle.get(), nullptr, 0, 0), L'\0');
        if (GetFinalPathNameByHandleW(handle.get(), target.data(), static_cast<DWORD>(target.size()), 0) == 0)
            return systemError(DiskOperation::Replace, path);
        return narrow(target.c_str());
    }

    Result<void> makeDirectories(const std::string& named) override {
        std::string path = named;
        std::replace(path.begin(), path.end(), '\\', '/');
        // Nobody makes the machine that //machine/share names.
        const std::size_t share = path.starts_with("//") ? path.find('/', 2) + 1 : 1;
        for (std::size_t end = path.find('/', share);; end = path.find('/', end + 1)) {
            const std::string part = path.substr(0, end);
            if (!part.ends_with(':') && !CreateDirectoryW(systemName(part).c_str(), nullptr)) {
                const DWORD code = GetLastError();
                const DWORD attributes = GetFileAttributesW(systemName(part).c_str());
                if (attributes == INVALID_FILE_ATTRIBUTES || !(attributes & FILE_ATTRIBUTE_DIRECTORY))
                    return systemError(DiskOperation::MakeDirectory, named.substr(0, end), code);
            }
            if (end == std::string::npos) return {};
        }
    }

    Result<std::vector<std::string>> list(const std::string& path) override {
        WIN32_FIND_DATAW entry{};
        const HANDLE search = FindFirstFileW(systemName(path + "/*").c_str(), &entry);
        std::vector<std::string> names;
        if (search == INVALID_HANDLE_VALUE) {
            const DWORD code = GetLastError();
            if (code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND) return names;
            return systemError(DiskOperation::List, path, code);
        }
        do {
            const std::string name = narrow(entry.cFileName);
            if (name != "." && name != "..") names.push_back(name);
        } while (FindNextFileW(search, &entry));
        const DWORD code = GetLastError();
        FindClose(search);
        if (code != ERROR_NO_MORE_FILES) return systemError(DiskOperation::List, path, code);
        std::sort(names.begin(), names.end());
        return names;
    }

    Result<bool> exists(const std::string& path) override {
        if (GetFileAttributesW(systemName(path).c_str()) != INVALID_FILE_ATTRIBUTES) return true;
        const DWORD code = GetLastError();
        if (code == ERROR_FILE_NOT_FOUND || code == ERROR_PATH_NOT_FOUND) return false;
        return systemError(DiskOperation::Stat, path, code);
    }

    // The index of a file on NTFS includes a sequence number, so a new file does not reuse it.
    Result<std::uint64_t> identify(const std::string& path) override {
        const auto information = informationAbout(path);
        if (!information) return information.error();
        return (std::uint64_t{information->nFileIndexHigh} << 32) | information->nFileIndexLow;
    }

    Result<void> remove(const std::string& path) override {
        const std::wstring name = systemName(path);
        if (!retryWhileBusy([&] { return DeleteFileW(name.c_str()); }))
            return systemError(DiskOperation::Remove, path);
        return {};
    }

    Result<void> rename(const std::string& from, const std::string& to) override {
        const std::wstring source = systemName(from), target = systemName(to);
        constexpr DWORD flags = MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH;
        if (!retryWhileBusy([&] { return MoveFileExW(source.c_str(), target.c_str(), flags); }))
            return systemError(DiskOperation::Rename, from);
        return {};
    }

    Result<void> syncDirectory(const std::string&) override { return {}; }

    Result<std::unique_ptr<DirectoryLock>> lock(const std::string& directory) override {
        const std::string path = lockFile(directory);
        Handle handle(CreateFileW(systemName(path).c_str(), GENERIC_READ | GENERIC_WRITE, FILE_SHARE_READ,
                                  nullptr, OPEN_ALWAYS, FILE_ATTRIBUTE_NORMAL, nullptr));
        if (handle.get() == INVALID_HANDLE_VALUE) {
            if (GetLastError() != ERROR_SHARING_VIOLATION) return systemError(DiskOperation::Lock, path);
            return heldByAnother(directory, path);
        }
        WindowsFile file(std::move(handle), path);
        if (auto done = file.truncate(0); !done) return done.error();
        if (auto done = file.write(0, std::to_string(GetCurrentProcessId()) + "\n"); !done)
            return done.error();
        return std::make_unique<WindowsLock>(std::move(file));
    }

    Result<std::uint64_t> freeBytes(const std::string& path) override {
        ULARGE_INTEGER bytes{};
        if (!GetDiskFreeSpaceExW(systemName(path).c_str(), &bytes, nullptr, nullptr))
            return systemError(DiskOperation::FreeSpace, path);
        return static_cast<std::uint64_t>(bytes.QuadPart);
    }

  private:
    static Result<std::unique_ptr<File>> openFile(DiskOperation operation, const std::string& path, DWORD how,
                                                  DWORD access = GENERIC_READ | GENERIC_WRITE,
                                                  SECURITY_ATTRIBUTES* security = nullptr) {
        Handle handle(CreateFileW(systemName(path).c_str(), access,
                                  FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, security, how,
                                  FILE_ATTRIBUTE_NORMAL, nullptr));
        if (handle.get() == INVALID_HANDLE_VALUE) return systemError(operation, path);
        return std::make_unique<WindowsFile>(std::move(handle), path);
    }

    static Error heldByAnother(const std::string& directory, const std::string& path) {
        const std::string pid = ownerIn(path);
        const Sentence owner = pid.empty() ? Core::tr("another process") : Core::tr("process %1", pid);
        return {Errc::Locked, Core::tr("%1 is in use by %2; stop that process, or use another directory",
                                       directory, owner)};
    }
};

} // namespace

std::unique_ptr<Disk> systemDisk() {
    return std::make_unique<WindowsDisk>();
}

// As private as the folder that it is made in: that of a user is.
std::unique_ptr<Disk> privateDisk() {
    return systemDisk();
}

std::unique_ptr<Disk> dataDisk() {
    return systemDisk();
}

bool restrictExistingData(const std::string& /*directory*/) {
    return false;
}

bool hasOtherLinks(const std::string& path) {
    const auto information = informationAbout(path);
    return information && information->nNumberOfLinks > 1;
}

std::optional<std::int64_t> lastWriteTicks(const std::string& path) {
    const auto information = informationAbout(path);
    if (!information) return std::nullopt;
    const FILETIME& written = information->ftLastWriteTime;
    return (std::int64_t{written.dwHighDateTime} << 32) | written.dwLowDateTime;
}

std::optional<long> lockOwner(const std::string& directory) {
    // Who may open it for writing finds it free.
    const Handle free(CreateFileW(systemName(lockFile(directory)).c_str(), GENERIC_READ | GENERIC_WRITE,
                                  FILE_SHARE_READ, nullptr, OPEN_EXISTING, FILE_ATTRIBUTE_NORMAL, nullptr));
    if (free.get() != INVALID_HANDLE_VALUE || GetLastError() != ERROR_SHARING_VIOLATION) return std::nullopt;
    const long owner = std::atol(ownerIn(lockFile(directory)).c_str());
    return owner > 0 ? std::optional(owner) : std::nullopt;
}

} // namespace zk::storage

#endif
