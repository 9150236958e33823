// HexView: bytes in hex and as characters, sixteen a line, which can be edited: digits in the one column,
// characters in the other. Tab changes the column, Insert between inserting and overwriting. Only what is in
// sight is drawn.
#pragma once

#include <QAbstractScrollArea>

#include "ui/value/models/hex_buffer.h"

namespace viv {

class HexView : public QAbstractScrollArea {
    Q_OBJECT

  public:
    explicit HexView(QWidget* parent = nullptr);

    void setBytes(std::string bytes);
    const std::string& bytes() const { return buffer_.bytes(); }
    void setReadOnly(bool readOnly);
    void setLetters(const QFont& font);
    bool isReadOnly() const { return readOnly_; }
    // "Byte 17 of 348, overwriting": for a note beside it.
    QString place() const;
    // Undoes the latest edit, unless the view is read-only.
    void undo();
    // Moves the cursor to the first byte. setBytes() keeps its position.
    void goToStart();

  Q_SIGNALS:
    void edited();
    void placeChanged();
    // Emitted when the user copies the bytes, which always copies all of them.
    void copiedWhole();

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    enum class Column { Digits, Letters };
    bool move(QKeyEvent* event);
    bool edit(QKeyEvent* event);
    void paintLine(QPainter& painter, std::size_t line, int y);
    void changed();
    void moved();
    void measure();
    int digitX(int byte) const; // the left of a byte's two digits, or of its character
    int letterX(int byte) const;

    HexBuffer buffer_;
    bool readOnly_ = true;
    Column column_ = Column::Digits;
    QFont letters_;
    int letter_ = 8, line_ = 18; // of the font: a letter's width, a line's height
};

} // namespace viv
