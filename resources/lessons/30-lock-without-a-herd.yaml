# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Locks" and "Recoverable Errors and the GUID".
title: {en: A lock without a herd, zh: 没有羊群效应的锁}
group: {en: "Locks, queues and barriers", zh: 锁、队列与屏障}
about:
  en: Apache's lock recipe, in which clients take a number and get the lock in order.
  zh: Apache 官方推荐的锁：客户端先取号，再按顺序获得锁。
servers: 3
steps:
  - title: {en: Each client takes a number, zh: 每个客户端取一个号}
    text:
      en: >-
        To request the lock, each client creates an ephemeral sequential znode under /lock. The sequence
        numbers put the clients in a queue.
      zh: 要申请锁，每个客户端都在 /lock 下创建一个临时顺序节点。这些序号让客户端排成了一队。
    show: clients
    do:
      - start all
      - "A@1: create /lock"
      - "A: create -e -s /lock/n-"
      - "B@2: create -e -s /lock/n-"
      - "C@3: create -e -s /lock/n-"
    until: [A receives n-0000000000, B receives n-0000000001, C receives n-0000000002]
  - title: {en: The lowest number holds the lock, zh: 序号最小者持有锁}
    text:
      en: >-
        Each client lists the children of /lock, without setting a watch. Client A finds that its own znode
        has the lowest number, so it holds the lock. The others must wait.
      zh: 每个客户端都列出 /lock 的子节点，但不设置监听。客户端 A 发现自己的节点序号最小，所以它持有锁。其他客户端必须等待。
    show: clients
    do: ["A: ls /lock", "B: ls /lock", "C: ls /lock"]
    until:
      - A receives n-0000000000
      - B receives n-0000000000 n-0000000001
      - C receives n-0000000000 n-0000000001 n-0000000002
    slower: 300
    holders: [A]
    labels:
      A: {en: holds the lock, zh: 持有锁}
      B: {en: waiting, zh: 等待中}
      C: {en: waiting, zh: 等待中}
    question:
      ask:
        en: To avoid the herd effect, which znode should client C watch?
        zh: 为了避免羊群效应，客户端 C 应该监听哪个节点？
      answers:
        - {en: "The parent, /lock", zh: 父节点 /lock}
        - {en: The znode of client A, zh: 客户端 A 的节点}
        - {en: The znode of client B, zh: 客户端 B 的节点}
      right: 3
      why:
        en: >-
          Client C cannot get the lock while the znode just before its own exists. If every client watches its
          predecessor, each znode has only one watcher.
        zh: 只要紧挨在前面的节点还在，客户端 C 就不可能获得锁。如果每个客户端都只监听前一个节点，每个节点就只有一个监听者。
  - title: {en: Each client watches its predecessor, zh: 各自监听前一个节点}
    text:
      en: >-
        Each waiting client watches only the znode with the next lower number. If that znode has already been
        deleted, the client lists the children again instead of waiting.
      zh: 每个等待中的客户端只监听序号紧挨在自己前面的那个节点。如果那个节点已经被删除，客户端就不再等待，而是重新列出子节点。
    show: clients
    do: ["B: stat -w /lock/n-0000000000", "C: stat -w /lock/n-0000000001"]
    until: [B receives cZxid, C receives cZxid]
    slower: 300
    labels:
      B: {en: waiting for A, zh: 等待 A}
      C: {en: waiting for B, zh: 等待 B}
  - title: {en: Client A releases the lock, zh: 客户端 A 释放锁}
    text:
      en: >-
        Client A releases the lock by deleting its znode. Only client B watches that znode, so only client B
        receives NodeDeleted. It does not hold the lock yet: it must first list the children again.
      zh: 客户端 A 删除自己的节点，释放了锁。只有客户端 B 在监听这个节点，所以只有它收到 NodeDeleted。此时它还没有持有锁，必须先重新列出子节点。
    show: clients
    do: "A: delete /lock/n-0000000000"
    until: [B receives NodeDeleted /lock/n-0000000000, C receives nothing, 15 ms have passed]
    holders: []
    labels:
      A: {en: released the lock, zh: 已释放锁}
      B: {en: notified, zh: 收到通知}
  - title: {en: Client B checks the list, zh: 客户端 B 检查列表}
    text:
      en: >-
        Client B lists the children again, and holds the lock because its number is the lowest. Apache's
        recipe also puts a unique ID in each name, so that a client can find its own znode if its connection
        fails during the create.
      zh: 客户端 B 重新列出子节点，发现自己的序号最小，这时它才持有锁。Apache 官方的做法还会在节点名称中加入唯一的 ID：如果客户端在创建节点时断线，可以凭这个 ID 找到自己的节点。
    show: clients
    do: "B: ls /lock"
    until: B receives [n-0000000001, n-0000000002]
    slower: 300
    holders: [B]
    labels:
      B: {en: holds the lock, zh: 持有锁}
end: all serve
