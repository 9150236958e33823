zk_module(scheduling
  SOURCES bulk_client.cpp bulk_request.cpp job_queue.cpp link_budget.cpp scheduler.cpp
  DEPENDS writes)
