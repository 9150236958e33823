#include "ui/value/models/hex_buffer.h"

#include <algorithm>
#include <utility>

namespace viv {

void HexBuffer::setBytes(std::string bytes) {
    bytes_ = std::move(bytes);
    moveTo(std::min(cursor_, bytes_.size()));
    undo_.clear();
    redo_.clear();
}

void HexBuffer::moveTo(std::size_t cursor) {
    cursor_ = std::min(cursor, bytes_.size());
    half_ = allSelected_ = false;
}

void HexBuffer::selectAll() {
    moveTo(0);
    allSelected_ = !bytes_.empty();
}

void HexBuffer::setInserts(bool inserts) {
    inserts_ = inserts;
    half_ = false;
}

void HexBuffer::change(std::size_t at, std::size_t count, std::string_view now, std::size_t cursorAfter) {
    if (std::exchange(allSelected_, false)) count = bytes_.size(); // The cursor is at 0, and so is `at`.
    undo_.push_back({at, bytes_.substr(at, count), std::string(now), cursor_});
    if (undo_.size() > kUndoSteps) undo_.pop_front();
    redo_.clear();
    bytes_.replace(at, count, now);
    cursor_ = cursorAfter;
}

void HexBuffer::typeDigit(int value) {
    if (half_) {
        const char byte = char((static_cast<unsigned char>(bytes_[cursor_]) & 0xf0) | value);
        change(cursor_, 1, {&byte, 1}, cursor_ + 1);
        half_ = false;
        return;
    }
    const bool replaces = !inserts_ && !allSelected_ && cursor_ < bytes_.size();
    const char byte = char(value << 4 | (replaces ? static_cast<unsigned char>(bytes_[cursor_]) & 0x0f : 0));
    change(cursor_, replaces ? 1 : 0, {&byte, 1}, cursor_);
    half_ = true;
}

void HexBuffer::typeByte(char byte) {
    paste({&byte, 1});
}

void HexBuffer::paste(std::string_view bytes) {
    half_ = false;
    const std::size_t replaced = inserts_ ? 0 : std::min(bytes.size(), bytes_.size() - cursor_);
    change(cursor_, replaced, bytes, cursor_ + bytes.size());
}

void HexBuffer::eraseBefore() {
    half_ = false;
    if (allSelected_) return eraseAt();
    if (cursor_ > 0) change(cursor_ - 1, 1, {}, cursor_ - 1);
}

void HexBuffer::eraseAt() {
    half_ = false;
    if (cursor_ < bytes_.size()) change(cursor_, 1, {}, cursor_);
}

void HexBuffer::undo() {
    if (undo_.empty()) return;
    Step step = std::move(undo_.back());
    undo_.pop_back();
    bytes_.replace(step.at, step.now.size(), step.was);
    std::swap(step.cursor, cursor_);
    half_ = allSelected_ = false;
    redo_.push_back(std::move(step));
}

void HexBuffer::redo() {
    if (redo_.empty()) return;
    Step step = std::move(redo_.back());
    redo_.pop_back();
    bytes_.replace(step.at, step.was.size(), step.now);
    std::swap(step.cursor, cursor_);
    half_ = allSelected_ = false;
    undo_.push_back(std::move(step));
}

} // namespace viv
