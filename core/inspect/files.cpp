#include "inspect/files.h"
