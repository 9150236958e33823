// The texts of the Requests panel. The names of operations and errors are ZooKeeper's in every language.
#pragma once

#include <QCoreApplication>

#include "ensemble/fault_injector.h"

namespace viv {

class RequestText {
    Q_DECLARE_TR_FUNCTIONS(viv::RequestText)

  public:
    // Returns the operation with the shell's options, such as "create -e -s", or the name of the event.
    static QString request(const zk::ensemble::RequestRecord& record);
    // Returns the error, or the most useful part of the response, such as "2 children".
    static QString result(const zk::ensemble::RequestRecord& record);

    // These take a LabClient::number. They return "Client 2" and "2", or "Console 1" for the console.
    static QString clientName(int number);
    static QString shortClientName(int number);
    // Returns the client's address and its number of watches, or the reason why it has no connection.
    static QString clientStatus(const zk::ensemble::LabClient& client);
    static QString watchKind(zk::tree::WatchKind kind);
};

} // namespace viv
