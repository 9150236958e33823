// Text between the core and the window: UTF-8 strings to QString, and an operation's error as the sentence
// that the window shows: what happened, why, and what to do.
#pragma once

#include "acts/failure.h"
#include "base/ids.h"
#include "base/time.h"

#include <QString>
#include <QStringList>

#include <string>
#include <string_view>

namespace viv {

inline QString fromUtf8(std::string_view text) {
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

// A sentence of the core's in the user's language.
QString fromCore(const zk::Sentence& sentence);

// "1,234", as the user's country writes it.
QString countText(std::size_t count);
// "4·1287": epoch and counter.
QString zxidText(zk::Zxid zxid);
// Returns a size such as "348 B" or "1.2 MB".
QString sizeText(qint64 bytes);
// Returns an age such as "3 min ago".
QString ageText(qint64 milliseconds);

// Returns a local time, such as "2024-05-01 13:45:10".
QString dateTimeText(zk::WallTime time);
// Like dateTimeText(), but omits the date if it is today's.
QString momentText(zk::WallTime time);
// "1, 2, 3": as the user's language lists them.
QString listed(const QStringList& all);
// Sentences one after the other; empty ones are left out. Not every language has a blank between them.
QString oneAfterTheOther(const QStringList& sentences);

// Somebody's text as a menu, a button or a tab shows it, where a single & would mark a key.
QString withoutKeys(QString text);
// One of our labels as it is told elsewhere, without the key that leads to it: "&Save" and "保存(&S)".
QString withoutItsKey(QString label);

using zk::acts::OperationType;
// What could not be done to the path, why, and what to do.
QString failureSentence(OperationType operationType, const std::string& path, const zk::Error& error);
QString failureSentence(const zk::acts::Failure& failure);
// Like failureSentence(), but starts with `rejection`, such as "Nothing was written.", unless the result of
// the write is unknown.
QString failureSentence(const QString& rejection, const zk::acts::Failure& failure);
// Likewise of a request with so many bytes of a value: servers end the connection of who sends them too many.
QString failureSentence(OperationType operationType, const std::string& path, const zk::Error& error,
                        std::size_t bytes);

} // namespace viv
