// Declares getaddrinfo() and getnameinfo() on Windows. They fail until Winsock has been started, which every
// program that opens a connection has done.
#pragma once

#include <winsock2.h>

#include <ws2tcpip.h>
