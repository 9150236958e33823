#include "inspect/past_tree.h"
