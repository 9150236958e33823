# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "Semantics of Watches".
title: {en: "Which change fires which watch?", zh: 哪种变化触发哪种监听？}
group: {en: Reference, zh: 参考}
about:
  en: Watches on the value of a znode, on its children, and on a znode that does not exist yet.
  zh: 对节点的值、子节点列表以及尚不存在的节点的监听。
servers: 3
steps:
  - title: {en: Two kinds of watches, zh: 两种监听}
    text:
      en: >-
        Client B uses ls -w (getChildren) to watch the list of children of /app. Client C uses stat -w
        (exists) to watch /app/db. Unlike a read of the value, this works even if the znode does not exist
        yet.
      zh: 客户端 B 用 ls -w (getChildren) 监听 /app 的子节点列表。客户端 C 用 stat -w (exists) 监听 /app/db。与读取值不同，即使节点还不存在，这个调用也能设置监听。
    show: clients
    do: [start all, "A@1: create /app", "B@2: ls -w /app", "C@3: stat -w /app/db"]
    until: ["B receives []", C receives does not exist]
  - title: {en: The znode is created, zh: 创建节点}
    text:
      en: >-
        Client A creates /app/db, which fires both watches. Client B receives NodeChildrenChanged for the
        parent, and client C receives NodeCreated for the new znode.
      zh: 客户端 A 创建 /app/db，两个监听都被触发。客户端 B 收到父节点的 NodeChildrenChanged，客户端 C 收到新节点的 NodeCreated。
    show: clients
    do: "A: create /app/db old"
    until: [B receives NodeChildrenChanged /app, C receives NodeCreated /app/db]
  - title: {en: Both clients watch again, zh: 重新设置监听}
    text:
      en: >-
        Client B watches the children of /app again. Client C reads /app/db with get -w (getData), which sets
        a watch on that znode.
      zh: 客户端 B 再次监听 /app 的子节点。客户端 C 用 get -w (getData) 读取 /app/db，并监听这个节点。
    show: clients
    do: ["B: ls -w /app", "C: get -w /app/db"]
    until: ["B receives [db]", C receives old]
    slower: 300
    question:
      ask:
        en: Client A changes the value of /app/db. Who is notified?
        zh: 客户端 A 修改 /app/db 的值，谁会收到通知？
      answers:
        - {en: Only client B, zh: 只有客户端 B}
        - {en: Only client C, zh: 只有客户端 C}
        - {en: Both, zh: 两者都会}
      right: 2
      why:
        en: >-
          A watch on the children fires when a child is created or deleted, but not when the value of a child
          changes.
        zh: 对子节点列表的监听只在创建或删除子节点时触发，子节点的值发生变化时不会触发。
  - title: {en: The value changes, zh: 修改值}
    text:
      en: >-
        Client A changes the value, and only client C receives NodeDataChanged. The list of children is the
        same as before, so the watch of client B remains.
      zh: 客户端 A 修改了值，只有客户端 C 收到 NodeDataChanged。子节点列表没有变化，所以客户端 B 的监听仍然保留。
    show: clients
    do: "A: set /app/db new"
    until: [C receives NodeDataChanged /app/db, B receives nothing, 15 ms have passed]
  - title: {en: The znode is deleted, zh: 删除节点}
    text:
      en: >-
        Client C sets its watch again, and client A deletes /app/db. A deletion fires both kinds of watches:
        client C receives NodeDeleted, and client B receives NodeChildrenChanged.
      zh: 客户端 C 重新设置监听，然后客户端 A 删除 /app/db。删除会同时触发两种监听：客户端 C 收到 NodeDeleted，客户端 B 收到 NodeChildrenChanged。
    show: clients
    do: ["C: get -w /app/db", "A: delete /app/db"]
    until: [C receives NodeDeleted /app/db, B receives NodeChildrenChanged /app]
end: all serve
