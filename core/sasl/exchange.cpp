#include "sasl/exchange.h"
