// Declares getaddrinfo() and getnameinfo() on POSIX systems.
#pragma once

#include <netdb.h>
#include <sys/socket.h>
