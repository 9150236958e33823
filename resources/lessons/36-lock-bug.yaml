# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Locks" (step 5 returns to step 2, which lists the children).
title: {en: The classic lock bug, zh: 经典的锁实现错误}
group: {en: Reference, zh: 参考}
about:
  en: A shortcut in the lock recipe that seems to work, until a waiting client leaves.
  zh: 锁实现中一条看似可行的捷径，直到有等待中的客户端退出才暴露问题。
servers: 3
steps:
  - title: {en: Three clients in a queue, zh: 三个客户端排队}
    text:
      en: >-
        As in Apache's recipe, client A holds the lock, and each waiting client watches its predecessor.
        But client C takes a shortcut: it assumes that it holds the lock as soon as its watch fires.
      zh: 按照 Apache 的加锁方法，客户端 A 持有锁，每个等待中的客户端都监听前一个节点。但客户端 C 走了捷径：只要监听一触发，它就认为自己获得了锁。
    show: clients
    do:
      - start all
      - "A@1: create /lock"
      - "A: create -e -s /lock/n-"
      - "A: ls /lock"
      - "B@2: create -e -s /lock/n-"
      - "B: ls /lock"
      - "B: stat -w /lock/n-0000000000"
      - "C@3: create -e -s /lock/n-"
      - "C: ls /lock"
      - "C: stat -w /lock/n-0000000001"
    until: ["A receives [n-0000000000]", B receives cZxid, C receives cZxid]
    holders: [A]
    labels:
      A: {en: holds the lock, zh: 持有锁}
      B: {en: waiting for A, zh: 等待 A}
      C: {en: waiting for B, zh: 等待 B}
    question:
      ask: {en: "Which event makes this shortcut unsafe?", zh: 发生哪种情况时，这条捷径会出问题？}
      answers:
        - {en: Client A releases the lock, zh: 客户端 A 释放锁}
        - {en: Client B exits, zh: 客户端 B 退出}
        - {en: A fourth client joins, zh: 第四个客户端加入}
      right: 2
      why:
        en: >-
          The znode of client B is deleted when its session ends, even though it never held the lock. That
          fires the watch of client C.
        zh: 客户端 B 虽然从未持有锁，但会话一结束，它的节点就会被删除，从而触发客户端 C 的监听。
  - title: {en: Two clients hold the lock, zh: 两个客户端同时持有锁}
    text:
      en: >-
        Client B gives up and closes its session, so its znode is deleted. Client C receives NodeDeleted and
        starts to use the protected resource. This is the bug: client A still holds the lock.
      zh: 客户端 B 放弃等待并关闭会话，它的节点随之被删除。客户端 C 收到 NodeDeleted，便开始使用受保护的资源。错误就出在这里：客户端 A 仍然持有锁。
    show: clients
    do: "B: quit"
    until: [C receives NodeDeleted /lock/n-0000000001, A receives nothing]
    slower: 300
    holders: [A, C]
    labels:
      B: {en: has left, zh: 已退出}
      C: {en: also holds the lock!, zh: 也持有锁！}
  - title: {en: "The fix: list the children again", zh: 改正：重新列出子节点}
    text:
      en: >-
        A notification means only that one znode was deleted, so a correct client lists the children again.
        Client C finds that the znode of client A still has a lower number, so it watches that znode and keeps
        waiting.
      zh: 通知只说明某个节点被删除了，所以每次收到通知后都必须重新列出子节点。客户端 C 发现客户端 A 的节点序号仍比自己的小，于是改为监听这个节点，继续等待。
    show: clients
    do: ["C: ls /lock", "C: stat -w /lock/n-0000000000"]
    until: ["C receives [n-0000000000, n-0000000002]", C receives cZxid]
    slower: 300
    holders: [A]
    labels:
      C: {en: waiting for A, zh: 等待 A}
  - title: {en: Client C gets the lock safely, zh: 客户端 C 安全地获得锁}
    text:
      en: >-
        Client A releases the lock, and client C receives NodeDeleted. It lists the children once more. This
        time its own znode has the lowest number, so it really holds the lock.
      zh: 客户端 A 释放锁，客户端 C 收到 NodeDeleted。它再次列出子节点，这一次自己的节点序号最小，所以真正获得了锁。
    show: clients
    do: ["A: delete /lock/n-0000000000", "C: ls /lock"]
    until: [C receives NodeDeleted /lock/n-0000000000, "C receives [n-0000000002]"]
    holders: [C]
    labels:
      A: {en: released the lock, zh: 已释放锁}
      C: {en: holds the lock, zh: 持有锁}
end: all serve
