// HexBuffer: bytes that are edited a digit or a character at a time, inserting or overwriting, with undo.
#pragma once

#include <deque>
#include <string>
#include <string_view>

namespace viv {

class HexBuffer {
  public:
    static constexpr std::size_t kUndoSteps = 1000;

    void setBytes(std::string bytes); // forgets the undo
    const std::string& bytes() const { return bytes_; }
    std::size_t size() const { return bytes_.size(); }

    // Where the next byte goes: up to size(), behind the last one.
    std::size_t cursor() const { return cursor_; }
    // The second digit of the byte at the cursor is due.
    bool halfTyped() const { return half_; }
    void moveTo(std::size_t cursor);
    // Selects all bytes until the cursor moves. The next edit replaces them.
    void selectAll();
    bool isAllSelected() const { return allSelected_; }

    bool inserts() const { return inserts_; }
    void setInserts(bool inserts);
    void typeDigit(int value); // 0 to 15
    void typeByte(char byte);
    void paste(std::string_view bytes); // as typed: overwrites or inserts
    void eraseBefore();
    void eraseAt();
    bool canUndo() const { return !undo_.empty(); }
    void undo();
    void redo();

  private:
    // Puts `now` in the place of `was`; the other way round undoes it.
    struct Step {
        std::size_t at;
        std::string was, now;
        std::size_t cursor;
    };
    void change(std::size_t at, std::size_t count, std::string_view now, std::size_t cursorAfter);

    std::string bytes_;
    std::size_t cursor_ = 0;
    bool half_ = false, inserts_ = false, allSelected_ = false;
    std::deque<Step> undo_, redo_;
};

} // namespace viv
