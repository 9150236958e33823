# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Queues"; DistributedQueue (offer, take), which uses persistent sequential znodes.
title: {en: A queue, zh: 队列}
group: {en: Reference, zh: 参考}
about:
  en: A first-in, first-out queue of jobs that several consumers share.
  zh: 由多个消费者共用的先进先出任务队列。
servers: 3
steps:
  - title: {en: A producer adds jobs, zh: 生产者添加任务}
    text:
      en: >-
        Client P is a producer. It adds each job as a sequential znode under /queue. The sequence numbers
        record the order in which the jobs arrived.
      zh: 客户端 P 是生产者。它把每个任务作为顺序节点添加到 /queue 下，序号记录了任务到达的先后顺序。
    show: clients
    do: [start all, "P@3: create /queue", "P: create -s /queue/job- wash", "P: create -s /queue/job- dry"]
    until: P receives job-0000000001
    labels:
      P: {en: producer, zh: 生产者}
  - title: {en: Two consumers list the jobs, zh: 两个消费者列出任务}
    text:
      en: >-
        Clients A and B are consumers. Each lists the children of /queue with a watch, and starts with the
        lowest number. Both therefore choose the same job.
      zh: 客户端 A 和客户端 B 是消费者。它们各自列出 /queue 的子节点并设置监听，然后从序号最小的任务开始处理，所以选中了同一个任务。
    show: clients
    do: ["A@3: ls -w /queue", "B@2: ls -w /queue"]
    until: ["A receives [job-0000000000, job-0000000001]", "B receives [job-0000000000, job-0000000001]"]
    labels:
      A: {en: wants job 0, zh: 想取 0 号任务}
      B: {en: wants job 0, zh: 想取 0 号任务}
    question:
      ask:
        en: Both consumers read the first job and then delete its znode. What happens?
        zh: 两个消费者都读取第一个任务，然后删除它的节点，会怎样？
      answers:
        - {en: Both requests succeed, zh: 两次删除都成功}
        - {en: One request fails, zh: 有一次删除失败}
        - {en: Both requests fail, zh: 两次删除都失败}
      right: 2
      why:
        en: >-
          All writes are applied in one order, and a znode can be deleted only once. The consumer whose
          request succeeds owns the job.
        zh: 所有写入都按统一的顺序执行，而一个节点只能被删除一次。谁删除成功，任务就归谁。
  - title: {en: Only one consumer gets the job, zh: 只有一个消费者得到任务}
    text:
      en: >-
        Both consumers read the job, but client A deletes it first and therefore owns it. The request of
        client B fails, so client B must not run that job.
      zh: 两个消费者都读取了任务，但客户端 A 先删除了节点，所以任务归它。客户端 B 的删除请求失败了，因此不能执行这个任务。
    show: clients
    do:
      - "A: get /queue/job-0000000000"
      - "B: get /queue/job-0000000000"
      - "A: delete /queue/job-0000000000"
      - "B: delete /queue/job-0000000000"
    until: [A receives wash, B receives wash, B receives does not exist]
    labels:
      A: {en: runs job 0, zh: 执行 0 号任务}
      B: {en: too late, zh: 晚了一步}
  - title: {en: The other consumer takes the next job, zh: 另一个消费者取下一个任务}
    text:
      en: >-
        Client B takes the next job from the list that it already has. A job is removed before it is run, so
        it is lost if its consumer crashes. This simple queue does not guarantee that every job is completed.
      zh: 客户端 B 从已有的列表中取下一个任务。任务在执行之前就被删除了，所以消费者一旦宕机，任务就会丢失。这种简单的队列不保证每个任务都能完成。
    show: clients
    do: ["B: get /queue/job-0000000001", "B: delete /queue/job-0000000001"]
    until: B receives dry
    labels:
      B: {en: runs job 1, zh: 执行 1 号任务}
  - title: {en: The queue is empty, zh: 队列已空}
    text:
      en: >-
        When a consumer has used up its list, it lists the children again. Client A finds the queue empty, so
        it waits for its watch to fire instead of polling.
      zh: 消费者处理完手中的列表后，会重新列出子节点。客户端 A 发现队列已空，于是等待监听触发，而不是反复轮询。
    show: clients
    do: "A: ls -w /queue"
    until: A receives []
    labels:
      A: {en: waiting, zh: 等待中}
  - title: {en: A new job arrives, zh: 新任务到达}
    text:
      en: >-
        Client P adds another job. Client A receives NodeChildrenChanged, lists the children again and finds
        the new job.
      zh: 客户端 P 又添加了一个任务。客户端 A 收到 NodeChildrenChanged，重新列出子节点，找到了新任务。
    show: clients
    do: ["P: create -s /queue/job- iron", "A: ls -w /queue"]
    until: [A receives NodeChildrenChanged /queue, "A receives [job-0000000002]"]
    labels:
      A: {en: wants job 2, zh: 想取 2 号任务}
end: all serve
