<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Core</name>
    <message>
        <source>%1 is older than ZooKeeper 3.%2: it is asked in its own way from now on</source>
        <translation>%1 早于 ZooKeeper 3.%2：从现在起按它的方式请求</translation>
    </message>
    <message>
        <source>%1 came with ZooKeeper 3.%2, and these servers are older</source>
        <translation>%1 是 ZooKeeper 3.%2 才有的，而这些服务器的版本更早</translation>
    </message>
    <message>
        <source>the end of a session lists the ephemerals that go with it; the same in every server</source>
        <translation>结束会话的事务中列出随之删除的临时节点；所有服务器必须一致</translation>
    </message>
    <message>
        <source>as leader, take the writes of sessions that only an Apache server knows; its own are known to all</source>
        <translation>作为 Leader 时，也接受本地会话（只有某台 Apache 服务器知道）的写入；此服务器自己的会话为整个集群所知</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured after %1 was written, and its newest members count: write them there (%2); to make other lines count, give them a higher version</source>
        <translation>集群在 %1 写成之后被重新配置，以最新的成员为准：请把它们写进去（%2）；要让别的行生效，请给它们更高的 version</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured, and looks for this server at %1: write that into the line server.%2 of its zoo.cfg, and start it again</source>
        <translation>集群已被重新配置，会在 %1 寻找本服务器：请把它写入 zoo.cfg 的 server.%2 行，然后重新启动</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured, and its leader has no vote any more</source>
        <translation>集群已被重新配置，它的 Leader 不再有投票权</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured, and this server has no vote any more</source>
        <translation>集群已被重新配置，本服务器不再有投票权</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured, and this server has a vote now</source>
        <translation>集群已被重新配置，本服务器现在有投票权</translation>
    </message>
    <message>
        <source>the ensemble was reconfigured, as server %1 tells</source>
        <translation>服务器 %1 告知：集群已被重新配置</translation>
    </message>
    <message>
        <source>the leader changed the members without naming their leader</source>
        <translation>Leader 更改了成员，却没有指明新的 Leader</translation>
    </message>
    <message>
        <source>the ensemble&apos;s members have changed, and server %1 leads them</source>
        <translation>集群的成员已更改，现在的 Leader 是服务器 %1</translation>
    </message>
    <message>
        <source>its ACL does not let this connection list its children. Show another identity.</source>
        <translation>它的 ACL 不允许此连接列出子节点。请换用其他身份认证。</translation>
    </message>
    <message>
        <source>the server hides a part of its ACL from this connection. Show an identity that may administer it.</source>
        <translation>服务器对此连接隐藏了它的部分 ACL。请用有权管理它的身份认证。</translation>
    </message>
    <message>
        <source>the server hides a part of its ACL from this connection, so that it could not be given back. Show an identity that may administer it.</source>
        <translation>服务器对此连接隐藏了它的部分 ACL，因此无法恢复。请用有权管理它的身份认证。</translation>
    </message>
    <message>
        <source>somebody has made it meanwhile, and it stays as it is.</source>
        <translation>在此期间有人创建了它，因此保持原样。</translation>
    </message>
    <message>
        <source>there is no room left to keep what it was. Delete it by itself, or without keeping it.</source>
        <translation>没有空间保留它原来的内容。请单独删除它，或不保留而直接删除。</translation>
    </message>
    <message>
        <source>there is no room left to keep the ACL that it had.</source>
        <translation>没有空间保留它原来的 ACL。</translation>
    </message>
    <message>
        <source>its ACL does not let this connection read it, so that it could not be put back. Show another identity, or delete it without keeping it.</source>
        <translation>它的 ACL 不允许此连接读取，因此无法放回。请换用其他身份认证，或不保留而直接删除。</translation>
    </message>
    <message>
        <source>the server hides a part of its ACL from this connection, so that it could not be put back as it was. Show an identity that may administer it, or delete it without keeping it.</source>
        <translation>服务器对此连接隐藏了它的部分 ACL，因此无法原样放回。请用有权管理它的身份认证，或不保留而直接删除。</translation>
    </message>
    <message>
        <source>it exists again, and stays as it is.</source>
        <translation>它又存在了，因此保持原样。</translation>
    </message>
    <message>
        <source>the ACL of its parent does not allow it. Change that one, then undo this again.</source>
        <translation>它的父节点的 ACL 不允许。请先修改那个 ACL，然后再次撤销。</translation>
    </message>
    <message>
        <source>it was an ephemeral of another session, and only that one can make it again.</source>
        <translation>它是另一个会话的临时节点，只有那个会话才能重新创建它。</translation>
    </message>
    <message>
        <source>%1 znodes had been deleted</source>
        <translation>此前已删除 %1 个节点</translation>
    </message>
    <message>
        <source>nothing had been deleted</source>
        <translation>此前没有删除任何内容</translation>
    </message>
    <message>
        <source>it was changed or made anew since, and stays as it is.</source>
        <translation>之后它被修改或重新创建，因此保持原样。</translation>
    </message>
    <message>
        <source>a quota of / has no effect: set one for each of its children</source>
        <translation>/ 的配额不起作用：请为它的每个子节点设置配额</translation>
    </message>
    <message>
        <source>cannot set a quota under the path: %1</source>
        <translation>无法在此路径下设置配额：%1</translation>
    </message>
    <message>
        <source>Stopped: %1</source>
        <translation>已停止：%1</translation>
    </message>
    <message>
        <source>%1 znodes had been found</source>
        <translation>此前已找到 %1 个节点</translation>
    </message>
    <message>
        <source>the bytes do not follow their format</source>
        <translation>这些字节不符合格式</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a connect string: %2. Write it like 127.0.0.1:2181,127.0.0.1:2182 or zk.example.org:2181/chroot</source>
        <translation>“%1”不是连接字符串：%2。请写成 127.0.0.1:2181,127.0.0.1:2182 或 zk.example.org:2181/chroot</translation>
    </message>
    <message>
        <source>an address in brackets ends with ] or ]:port</source>
        <translation>方括号中的地址以 ] 或 ]:port 结尾</translation>
    </message>
    <message>
        <source>an IPv6 address stands in brackets, [::1]:2181</source>
        <translation>IPv6 地址要放在方括号中：[::1]:2181</translation>
    </message>
    <message>
        <source>a host is missing</source>
        <translation>缺少主机</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a host</source>
        <translation>“%1”不是主机</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a port from 1 to 65535</source>
        <translation>“%1”不是 1 到 65535 之间的端口</translation>
    </message>
    <message>
        <source>the chroot has an empty part or ends with a slash</source>
        <translation>chroot 有空的部分，或以斜杠结尾</translation>
    </message>
    <message>
        <source>the chroot may not hold . or ..</source>
        <translation>chroot 不能包含 . 或 ..</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>authentication failed</source>
        <translation>认证失败</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>已关闭</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>the session is closed</source>
        <translation>会话已关闭</translation>
    </message>
    <message>
        <source>%1 holds &quot;%2&quot;, which is not a number</source>
        <translation>%1 中是“%2”，这不是数字</translation>
    </message>
    <message>
        <source>%1: the sum does not fit into 64 bits</source>
        <translation>%1：总和超出 64 位</translation>
    </message>
    <message>
        <source>the lock was given up before it was held</source>
        <translation>在获得锁之前已放弃</translation>
    </message>
    <message>
        <source>it was withdrawn before it was there</source>
        <translation>在生效之前已撤回</translation>
    </message>
    <message>
        <source>the priority %1 is not one of 0 to 999</source>
        <translation>优先级 %1 不在 0 到 999 之间</translation>
    </message>
    <message>
        <source>the consumer has stopped</source>
        <translation>消费者已停止</translation>
    </message>
    <message>
        <source>the session has expired</source>
        <translation>会话已过期</translation>
    </message>
    <message>
        <source>the session is being closed</source>
        <translation>会话正在关闭</translation>
    </message>
    <message>
        <source>this connection is locked read-only, and %1 would write</source>
        <translation>此连接已锁定为只读，而 %1 会写入</translation>
    </message>
    <message>
        <source>%1 requests wait for their answers already: wait for some of them</source>
        <translation>已有 %1 个请求在等待响应：请先等其中一些完成</translation>
    </message>
    <message>
        <source>a znode with a lifetime is created with createTtl, which carries the lifetime</source>
        <translation>带存活时间的节点要用 createTtl 创建，由它给出存活时间</translation>
    </message>
    <message>
        <source>createTtl creates with the modes Ttl and TtlSequential only</source>
        <translation>createTtl 只能用 Ttl 和 TtlSequential 模式创建</translation>
    </message>
    <message>
        <source>the session itself sends %1: use the call that is made for it</source>
        <translation>%1 由会话自己发送：请使用专门的调用</translation>
    </message>
    <message>
        <source>HTTP, not ZooKeeper, answers there</source>
        <translation>那里响应的是 HTTP，而不是 ZooKeeper</translation>
    </message>
    <message>
        <source>TLS is spoken there, and this connection is in clear</source>
        <translation>那里使用 TLS，而此连接是明文</translation>
    </message>
    <message>
        <source>SSH, not ZooKeeper, answers there</source>
        <translation>那里响应的是 SSH，而不是 ZooKeeper</translation>
    </message>
    <message>
        <source>what answers there is not ZooKeeper: it sends a frame of %1 bytes</source>
        <translation>那里响应的不是 ZooKeeper：它发来一个 %1 字节的帧</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 sends a reply that is cut short</source>
        <translation>%1 发来的响应不完整</translation>
    </message>
    <message>
        <source>%1 does not set the watches again: %2</source>
        <translation>%1 没有重新设置监视：%2</translation>
    </message>
    <message>
        <source>%1 does not speak ZooKeeper&apos;s protocol</source>
        <translation>%1 使用的不是 ZooKeeper 协议</translation>
    </message>
    <message>
        <source>%1 sends a watch event that is cut short</source>
        <translation>%1 发来的监视事件不完整</translation>
    </message>
    <message>
        <source>%1 answers an authentication that was not asked for</source>
        <translation>%1 响应了一个并未发出的认证请求</translation>
    </message>
    <message>
        <source>%1 refuses the identity of scheme %2: %3</source>
        <translation>%1 拒绝了 scheme %2 的身份：%3</translation>
    </message>
    <message>
        <source>%1 answers request %2 out of its turn</source>
        <translation>%1 响应请求 %2 的次序有误</translation>
    </message>
    <message>
        <source>%1 sends a frame of %2 bytes</source>
        <translation>%1 发来一个 %2 字节的帧</translation>
    </message>
    <message>
        <source>the reply has %1 bytes, and the limit is %2: raise the limit, or ask for less at once</source>
        <translation>响应有 %1 字节，上限是 %2：请提高上限，或一次少请求一些</translation>
    </message>
    <message>
        <source>the request was given up</source>
        <translation>请求已放弃</translation>
    </message>
    <message>
        <source>the session was closed by us</source>
        <translation>会话已由本端关闭</translation>
    </message>
    <message>
        <source>%1 does not answer within %2 ms</source>
        <translation>%1 在 %2 ms 内没有响应</translation>
    </message>
    <message>
        <source>%1 takes the connection and says nothing. Is it ZooKeeper&apos;s client port, and does it speak TLS?</source>
        <translation>%1 接受了连接却没有任何响应。它是 ZooKeeper 的客户端端口吗？它使用 TLS 吗？</translation>
    </message>
    <message>
        <source>%1 has been silent for %2 ms</source>
        <translation>%1 已有 %2 ms 没有响应</translation>
    </message>
    <message>
        <source>%1 takes no writes, and %2 does: going there</source>
        <translation>%1 不接受写入，而 %2 接受：转到那里</translation>
    </message>
    <message>
        <source>dataDir is missing; add a line such as dataDir=/var/lib/zookeeper</source>
        <translation>缺少 dataDir；请加入一行，例如 dataDir=/var/lib/zookeeper</translation>
    </message>
    <message>
        <source>clientPortAddress is given without a port; add clientPort=2181</source>
        <translation>给出了 clientPortAddress 却没有端口；请加入 clientPort=2181</translation>
    </message>
    <message>
        <source>%1 is missing, which servers that stand together need; add a line such as %1%2</source>
        <translation>缺少 %1，组成集群的服务器需要它；请加入一行，例如 %1%2</translation>
    </message>
    <message>
        <source>%1: no client can connect to this server; add a line such as clientPort=2181%2</source>
        <translation>%1：没有客户端能连接到此服务器；请加入一行，例如 clientPort=2181%2</translation>
    </message>
    <message>
        <source>, or ;2181 to the line of server %1</source>
        <translation>，或在服务器 %1 的行中加入 ;2181</translation>
    </message>
    <message>
        <source>the least session timeout, %1 ms, is above the greatest, %2 ms; change minSessionTimeout or maxSessionTimeout (unset: 2 and 20 times tickTime)</source>
        <translation>最小会话超时 %1 ms 大于最大会话超时 %2 ms；请更改 minSessionTimeout 或 maxSessionTimeout（未设置时为 tickTime 的 2 倍和 20 倍）</translation>
    </message>
    <message>
        <source>every server listed is an observer; make at least one a participant</source>
        <translation>列出的服务器都是观察者；请至少让一台作为 participant</translation>
    </message>
    <message>
        <source>observers need a participant that does not run alone; add standaloneEnabled=false, or more participants</source>
        <translation>观察者需要一台不单独运行的 participant；请加入 standaloneEnabled=false，或加入更多 participant</translation>
    </message>
    <message>
        <source>only one server is listed; it runs alone (standaloneEnabled=false makes an ensemble of it)</source>
        <translation>只列出了一台服务器；它会单独运行（standaloneEnabled=false 则使它成为集群）</translation>
    </message>
    <message>
        <source>%1 participants bear no more failures than %2; an odd number is better</source>
        <translation>%1 台 participant 能容忍的故障数并不比 %2 台多；最好使用奇数台</translation>
    </message>
    <message>
        <source>weights count only in groups; add group lines, or remove the weights</source>
        <translation>权重只在分组中有效；请加入 group 行，或移除权重</translation>
    </message>
    <message>
        <source>there is no server %1 for this group; add its line, or remove it here</source>
        <translation>此组没有服务器 %1；请加入它的行，或在此处移除它</translation>
    </message>
    <message>
        <source>server %1 stands in no group although there are groups; add it to one</source>
        <translation>已有分组，但服务器 %1 不在任何组中；请把它加入一个组</translation>
    </message>
    <message>
        <source>port %1 of %2 is both %3 and %4; give one of them another</source>
        <translation>%2 的端口 %1 既是%3又是%4；请给其中一个换一个端口</translation>
    </message>
    <message>
        <source>secureClientPortAddress is given without a port; add secureClientPort=2281</source>
        <translation>给出了 secureClientPortAddress 却没有端口；请加入 secureClientPort=2281</translation>
    </message>
    <message>
        <source>TLS needs a key and a certificate; add ssl.keyStore.location=FILE, a PEM or PKCS12 file</source>
        <translation>TLS 需要密钥和证书；请加入 ssl.keyStore.location=FILE，即一个 PEM 或 PKCS12 文件</translation>
    </message>
    <message>
        <source>clients&apos; certificates could not be checked; add ssl.trustStore.location=FILE with the authorities that made them, or ssl.clientAuth=none</source>
        <translation>无法检查客户端的证书；请加入 ssl.trustStore.location=FILE，其中包含颁发它们的机构，或加入 ssl.clientAuth=none</translation>
    </message>
    <message>
        <source>secureClientPort is the clientPort; give it another number, or write client.portUnification=true in its place</source>
        <translation>secureClientPort 与 clientPort 相同；请给它另一个端口号，或改写为 client.portUnification=true</translation>
    </message>
    <message>
        <source>extendedTypesEnabled needs server ids up to %1, and this is server %2, whose session ids would look like TTLs; give it another id, or remove the key</source>
        <translation>extendedTypesEnabled 要求服务器 id 不超过 %1，而这是服务器 %2，它的会话 id 会被当作 TTL；请给它另一个 id，或移除该配置项</translation>
    </message>
    <message>
        <source>peerType does not count: the line of server %1 makes it %2</source>
        <translation>peerType 不起作用：按服务器 %1 的行，它是%2</translation>
    </message>
    <message>
        <source>an observer</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>a participant</source>
        <translation>参与投票的服务器</translation>
    </message>
    <message>
        <source>the client port here is not the one in the line of server %1; remove clientPort and clientPortAddress</source>
        <translation>这里的客户端端口与服务器 %1 的行中的不同；请移除 clientPort 和 clientPortAddress</translation>
    </message>
    <message>
        <source>a key has a value that it cannot have</source>
        <translation>有一个配置项的值无效</translation>
    </message>
    <message>
        <source>a key that must be there is not</source>
        <translation>缺少一个必需的配置项</translation>
    </message>
    <message>
        <source>two lines contradict each other</source>
        <translation>有两行互相矛盾</translation>
    </message>
    <message>
        <source>a line cannot be read</source>
        <translation>有一行无法读取</translation>
    </message>
    <message>
        <source>unknown configuration error</source>
        <translation>未知的配置错误</translation>
    </message>
    <message>
        <source>%1:%2: %3 %4</source>
        <translation>%1:%2：%3 %4</translation>
    </message>
    <message>
        <source>%1 is not a zoo.cfg: it names neither a server nor a clientPort; choose the file that ZooKeeper is started with</source>
        <translation>%1 不是 zoo.cfg：其中既没有服务器也没有 clientPort；请选择启动 ZooKeeper 所用的文件</translation>
    </message>
    <message>
        <source>is &quot;%1&quot;; write a port, such as 2181</source>
        <translation>是“%1”；请写端口，例如 2181</translation>
    </message>
    <message>
        <source>has no number; write server.1=host:2888:3888</source>
        <translation>没有编号；请写 server.1=host:2888:3888</translation>
    </message>
    <message>
        <source>%1: its servers stand in %2; choose that file</source>
        <translation>%1：它的服务器在 %2 中；请选择那个文件</translation>
    </message>
    <message>
        <source>%1: no clientPort is named; add clientPort=2181, or the port behind each server&apos;s line</source>
        <translation>%1：没有给出 clientPort；请加入 clientPort=2181，或在每台服务器的行末加入端口</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>毫秒数</translation>
    </message>
    <message>
        <source>the unit of the limits between servers; a session lasts 2 to 20 of them</source>
        <translation>服务器之间各项时限的单位；会话超时为 2 到 20 个 tick</translation>
    </message>
    <message>
        <source>ticks</source>
        <translation>tick 数</translation>
    </message>
    <message>
        <source>how long a server may take to follow a new leader; an ensemble needs it</source>
        <translation>服务器跟上新 Leader 的时限；集群必须设置</translation>
    </message>
    <message>
        <source>how far a server may fall behind its leader; an ensemble needs it</source>
        <translation>服务器最多可以落后 Leader 多久；集群必须设置</translation>
    </message>
    <message>
        <source>where snapshots lie, and logs too unless dataLogDir is given; each server needs its own</source>
        <translation>快照所在的目录，未给出 dataLogDir 时日志也在这里；每台服务器需要自己的目录</translation>
    </message>
    <message>
        <source>where the transaction log lies; a disk of its own makes writes faster</source>
        <translation>事务日志所在的目录；放在单独的磁盘上，写入更快</translation>
    </message>
    <message>
        <source>a port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>where clients connect in clear; 0: any free port</source>
        <translation>客户端以明文连接的端口；0：任意空闲端口</translation>
    </message>
    <message>
        <source>the one address of this machine at which clientPort listens</source>
        <translation>clientPort 只在本机的这一个地址上监听</translation>
    </message>
    <message>
        <source>where clients connect with TLS; 0: any free port</source>
        <translation>客户端以 TLS 连接的端口；0：任意空闲端口</translation>
    </message>
    <message>
        <source>the one address of this machine at which secureClientPort listens</source>
        <translation>secureClientPort 只在本机的这一个地址上监听</translation>
    </message>
    <message>
        <source>clientPort takes connections with TLS as well</source>
        <translation>clientPort 同时接受 TLS 连接</translation>
    </message>
    <message>
        <source>the file with this server&apos;s key and certificate</source>
        <translation>包含此服务器密钥和证书的文件</translation>
    </message>
    <message>
        <source>what opens ssl.keyStore.location</source>
        <translation>打开 ssl.keyStore.location 的密码</translation>
    </message>
    <message>
        <source>a file that holds this password; it goes before ssl.keyStore.password</source>
        <translation>包含该密码的文件；优先于 ssl.keyStore.password</translation>
    </message>
    <message>
        <source>PEM or PKCS12; unset: as the file&apos;s name or content says</source>
        <translation>PEM 或 PKCS12；未设置：按文件名或内容判断</translation>
    </message>
    <message>
        <source>the file with the authorities whose certificates clients may show</source>
        <translation>包含受信任颁发机构的文件，客户端的证书须由它们颁发</translation>
    </message>
    <message>
        <source>what opens ssl.trustStore.location</source>
        <translation>打开 ssl.trustStore.location 的密码</translation>
    </message>
    <message>
        <source>a file that holds this password; it goes before ssl.trustStore.password</source>
        <translation>包含该密码的文件；优先于 ssl.trustStore.password</translation>
    </message>
    <message>
        <source>what is spoken: TLSv1.2, TLSv1.3 or both, with a comma between</source>
        <translation>使用的协议：TLSv1.2、TLSv1.3 或两者，以逗号分隔</translation>
    </message>
    <message>
        <source>the newest that is spoken, where ssl.enabledProtocols does not say it</source>
        <translation>未设置 ssl.enabledProtocols 时，所用的最高协议版本</translation>
    </message>
    <message>
        <source>names of the IANA or of OpenSSL, with commas between; unset: OpenSSL&apos;s choice</source>
        <translation>IANA 或 OpenSSL 的名称，以逗号分隔；未设置：由 OpenSSL 选择</translation>
    </message>
    <message>
        <source>whether a client shows a certificate: need, want or none</source>
        <translation>客户端是否出示证书：need、want 或 none</translation>
    </message>
    <message>
        <source>is not known here; write x509, or remove the line</source>
        <translation>在这里不受支持；请写 x509，或移除该行</translation>
    </message>
    <message>
        <source>who looks at clients&apos; certificates</source>
        <translation>由谁检查客户端的证书</translation>
    </message>
    <message>
        <source>of the side that connects: the certificate must be made out to the host it called</source>
        <translation>针对发起连接的一方：对方的证书必须颁发给所连接的主机</translation>
    </message>
    <message>
        <source>the milliseconds that a client has to agree on TLS</source>
        <translation>客户端完成 TLS 协商可用的毫秒数</translation>
    </message>
    <message>
        <source>keys and certificates are read anew once their files have changed</source>
        <translation>密钥和证书的文件更改后会重新读取</translation>
    </message>
    <message>
        <source>a number of connections, 0 for no limit,</source>
        <translation>连接数（0 表示无限制）</translation>
    </message>
    <message>
        <source>how many clients may be connected, in all</source>
        <translation>总共可以连接多少个客户端</translation>
    </message>
    <message>
        <source>a number of handshakes, -1 for no limit,</source>
        <translation>握手数（-1 表示无限制）</translation>
    </message>
    <message>
        <source>how many clients may be agreeing on TLS at once</source>
        <translation>可以同时进行 TLS 协商的客户端数</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>how large all large requests under way may be together</source>
        <translation>处理中的大请求合计最多有多大</translation>
    </message>
    <message>
        <source>bytes, -1 for no large requests,</source>
        <translation>字节数（-1 表示不允许大请求）</translation>
    </message>
    <message>
        <source>is not possible; give bytes, or -1 for no large requests</source>
        <translation>不可用；请给出字节数，或用 -1 表示不允许大请求</translation>
    </message>
    <message>
        <source>the bytes above which a request is large; -1: none is</source>
        <translation>超过多少字节的请求算作大请求；-1：不区分大请求</translation>
    </message>
    <message>
        <source>a weight</source>
        <translation>权重</translation>
    </message>
    <message>
        <source>a number of tokens, 0 for no limit,</source>
        <translation>令牌数（0 表示无限制）</translation>
    </message>
    <message>
        <source>how many sessions may be opened at once before others are refused</source>
        <translation>一次最多可以建立多少会话，超过则拒绝</translation>
    </message>
    <message>
        <source>how often connection_throttle_tokens are filled up</source>
        <translation>connection_throttle_tokens 多久补充一次</translation>
    </message>
    <message>
        <source>a number of tokens</source>
        <translation>令牌数</translation>
    </message>
    <message>
        <source>how many tokens come back each time</source>
        <translation>每次补充多少令牌</translation>
    </message>
    <message>
        <source>between two changes of the chance that a new session is refused; -1: none is refused by chance</source>
        <translation>新会话被拒绝的概率每隔多久调整一次；-1：不按概率拒绝</translation>
    </message>
    <message>
        <source>how much this chance rises while there are no tokens, from 0 to 1</source>
        <translation>没有令牌时，该概率每次上升多少，从 0 到 1</translation>
    </message>
    <message>
        <source>how much this chance falls while there are enough tokens, from 0 to 1</source>
        <translation>令牌充足时，该概率每次下降多少，从 0 到 1</translation>
    </message>
    <message>
        <source>which share of the tokens is enough, from 0 to 1</source>
        <translation>剩余令牌的比例达到多少算作充足，从 0 到 1</translation>
    </message>
    <message>
        <source>a session takes as many tokens as it weighs</source>
        <translation>会话按其权重占用令牌</translation>
    </message>
    <message>
        <source>the tokens that a new session takes</source>
        <translation>新会话占用的令牌数</translation>
    </message>
    <message>
        <source>the tokens that a local session takes; there are none</source>
        <translation>本地会话占用的令牌数；这里没有本地会话</translation>
    </message>
    <message>
        <source>the tokens that a session takes which comes back</source>
        <translation>重新连接的会话占用的令牌数</translation>
    </message>
    <message>
        <source>a number of requests, 0 for no limit,</source>
        <translation>请求数（0 表示无限制）</translation>
    </message>
    <message>
        <source>how many requests may be under way before others wait</source>
        <translation>最多同时处理多少请求，其余的等待</translation>
    </message>
    <message>
        <source>a request that waited is dropped where its connection is gone</source>
        <translation>请求等待期间连接已断开，则丢弃该请求</translation>
    </message>
    <message>
        <source>a request that waited for longer than its session lasts is dropped, too</source>
        <translation>等待时间超过会话超时的请求也丢弃</translation>
    </message>
    <message>
        <source>a number of connections</source>
        <translation>连接数</translation>
    </message>
    <message>
        <source>clients that the system lets wait for the server to take them; -1: the system&apos;s choice</source>
        <translation>系统允许多少客户端排队等待服务器接受；-1：由系统决定</translation>
    </message>
    <message>
        <source>how many clients may be connected from one address</source>
        <translation>一个地址可以连接多少个客户端</translation>
    </message>
    <message>
        <source>the shortest time that a client can ask for its session; -1: 2 ticks</source>
        <translation>客户端可以请求的最短会话超时；-1：2 个 tick</translation>
    </message>
    <message>
        <source>the longest time that a client can ask for; -1: 20 ticks</source>
        <translation>客户端可以请求的最长会话超时；-1：20 个 tick</translation>
    </message>
    <message>
        <source>the four-letter words that are answered, with commas between; *: all</source>
        <translation>会响应的四字命令，以逗号分隔；*：全部</translation>
    </message>
    <message>
        <source>a number of snapshots</source>
        <translation>快照数</translation>
    </message>
    <message>
        <source>how many snapshots are kept, with the logs that go with them, when old files are removed</source>
        <translation>移除旧文件时保留多少个快照及其对应的日志</translation>
    </message>
    <message>
        <source>kilobytes</source>
        <translation>KB 数</translation>
    </message>
    <message>
        <source>by how much a log file grows at a time</source>
        <translation>日志文件每次增长多少</translation>
    </message>
    <message>
        <source>a number of transactions</source>
        <translation>事务数</translation>
    </message>
    <message>
        <source>after how many transactions a snapshot is written</source>
        <translation>每多少个事务写一次快照</translation>
    </message>
    <message>
        <source>the largest request, and so the largest value of a znode</source>
        <translation>请求的最大大小，因而也是节点值的最大大小</translation>
    </message>
    <message>
        <source>a write is answered once it is safe on the disk; without it a power cut can lose some</source>
        <translation>写入落盘之后才响应；关闭后，断电可能丢失一部分写入</translation>
    </message>
    <message>
        <source>servers compare digests of their trees, and so notice a difference</source>
        <translation>各服务器比较树的摘要，以发现不一致</translation>
    </message>
    <message>
        <source>znodes may have a time to live</source>
        <translation>节点可以有存活时间</translation>
    </message>
    <message>
        <source>what goes beyond a hard quota is refused</source>
        <translation>超出硬配额的写入会被拒绝</translation>
    </message>
    <message>
        <source>how often empty containers and znodes whose time is over are looked for</source>
        <translation>多久查找一次空的容器节点和存活时间已过的节点</translation>
    </message>
    <message>
        <source>a number of znodes</source>
        <translation>节点数</translation>
    </message>
    <message>
        <source>how many empty containers and such znodes are removed in a minute</source>
        <translation>每分钟最多移除多少个空的容器节点和存活时间已过的节点</translation>
    </message>
    <message>
        <source>after which time a container goes that never had a child; 0: never</source>
        <translation>从未有过子节点的容器节点多久之后移除；0：从不</translation>
    </message>
    <message>
        <source>user:digest of who may do everything</source>
        <translation>可以做任何事的用户，写作 user:digest</translation>
    </message>
    <message>
        <source>how passwords are hashed: SHA1, MD5, or SHA-256 and SHA3-256, either with 224, 384 or 512 too</source>
        <translation>密码的摘要算法：SHA1、MD5，或 SHA-256 和 SHA3-256，后两者也可用 224、384 或 512</translation>
    </message>
    <message>
        <source>the name in the certificate of who may do everything</source>
        <translation>可以做任何事的用户，写其证书中的名称</translation>
    </message>
    <message>
        <source>names a Java class, which cannot be loaded here; remove the line</source>
        <translation>给出的是 Java 类，这里无法加载；请移除该行</translation>
    </message>
    <message>
        <source>ACLs may name certificates; it is so wherever clients speak TLS</source>
        <translation>ACL 可以指定证书；只要客户端使用 TLS 就是如此</translation>
    </message>
    <message>
        <source>without a quorum, clients that allow it can still read</source>
        <translation>不足法定人数时，允许这样做的客户端仍可读取</translation>
    </message>
    <message>
        <source>the other servers may reach this one at every address of its machine</source>
        <translation>其他服务器可以通过本机的每个地址访问此服务器</translation>
    </message>
    <message>
        <source>attempts, 0 for no limit,</source>
        <translation>尝试次数（0 表示无限制）</translation>
    </message>
    <message>
        <source>how often a server looks for its own name at its start before it gives up</source>
        <translation>服务器启动时最多尝试解析自己的主机名多少次，之后放弃</translation>
    </message>
    <message>
        <source>an observer keeps logs and snapshots, and so starts faster</source>
        <translation>观察者保留日志和快照，因此启动更快</translation>
    </message>
    <message>
        <source>another name of syncEnabled, which goes before it</source>
        <translation>syncEnabled 的另一个名称，优先于它</translation>
    </message>
    <message>
        <source>kilobytes, 0 for no limit,</source>
        <translation>KB（0 表示无限制）</translation>
    </message>
    <message>
        <source>after how many kilobytes of transactions a snapshot is written</source>
        <translation>每多少 KB 的事务写一次快照</translation>
    </message>
    <message>
        <source>kilobytes, -1 for no limit,</source>
        <translation>KB（-1 表示无限制）</translation>
    </message>
    <message>
        <source>how large one log file grows</source>
        <translation>一个日志文件最大多大</translation>
    </message>
    <message>
        <source>a write to the disk that takes longer is warned of</source>
        <translation>写磁盘超过这个时间就发出警告</translation>
    </message>
    <message>
        <source>a number of requests</source>
        <translation>请求数</translation>
    </message>
    <message>
        <source>how many requests of all clients may wait for their answers</source>
        <translation>所有客户端合计最多有多少请求在等待响应</translation>
    </message>
    <message>
        <source>a number of transactions, 0 for no limit,</source>
        <translation>事务数（0 表示无限制）</translation>
    </message>
    <message>
        <source>how many transactions go to the disk at once</source>
        <translation>一次写入磁盘的事务数</translation>
    </message>
    <message>
        <source>how long a write waits for others, to go to the disk with them</source>
        <translation>写入最多等待多久，以便与其他写入一起落盘</translation>
    </message>
    <message>
        <source>after which silence a server tells its vote again</source>
        <translation>多久没有新消息就重发选票</translation>
    </message>
    <message>
        <source>the longest such silence: it doubles each time</source>
        <translation>重发间隔的上限：间隔每次加倍</translation>
    </message>
    <message>
        <source>how long a server tries to reach its leader; 0: initLimit</source>
        <translation>服务器尝试连接 Leader 的时限；0：按 initLimit</translation>
    </message>
    <message>
        <source>how long a server tries to reach another for an election</source>
        <translation>选举时，服务器尝试连接另一台服务器的时限</translation>
    </message>
    <message>
        <source>after which time a connection is closed that has asked for no session</source>
        <translation>连接多久没有请求会话就关闭</translation>
    </message>
    <message>
        <source>how snapshots are written: gz or snappy; unset: as they are</source>
        <translation>快照如何写入：gz 或 snappy；未设置：不压缩</translation>
    </message>
    <message>
        <source>a snapshot says up to which transaction it goes, as 3.9 reads it</source>
        <translation>在快照中记录它包含到哪个事务，供 3.9 读取</translation>
    </message>
    <message>
        <source>directories for the data are made where there are none</source>
        <translation>数据目录不存在时自动创建</translation>
    </message>
    <message>
        <source>a server without data is a new one; false: it has lost its disk</source>
        <translation>没有数据的服务器视为新服务器；false：视为丢失了磁盘</translation>
    </message>
    <message>
        <source>logs without a snapshot are taken for the whole history, as 3.4 left them</source>
        <translation>把没有快照的日志视为完整的历史，例如 3.4 留下的日志</translation>
    </message>
    <message>
        <source>clients may log in with user and password</source>
        <translation>客户端可以用用户名和密码登录</translation>
    </message>
    <message>
        <source>everybody may do everything</source>
        <translation>任何人都可以做任何事</translation>
    </message>
    <message>
        <source>the leader of an ensemble takes clients too</source>
        <translation>集群的 Leader 也接受客户端</translation>
    </message>
    <message>
        <source>the system looks after quiet connections between servers</source>
        <translation>由操作系统为服务器之间的空闲连接保活</translation>
    </message>
    <message>
        <source>the system looks after quiet connections of clients</source>
        <translation>由操作系统为客户端的空闲连接保活</translation>
    </message>
    <message>
        <source>the AdminServer runs: commands over HTTP</source>
        <translation>运行 AdminServer：通过 HTTP 执行命令</translation>
    </message>
    <message>
        <source>the address at which the AdminServer listens</source>
        <translation>AdminServer 监听的地址</translation>
    </message>
    <message>
        <source>the port of the AdminServer; 0: any free one</source>
        <translation>AdminServer 的端口；0：任意空闲端口</translation>
    </message>
    <message>
        <source>the path of the AdminServer before the name of a command</source>
        <translation>AdminServer 的路径中，命令名之前的部分</translation>
    </message>
    <message>
        <source>after which silence the AdminServer closes a connection</source>
        <translation>连接空闲多久之后由 AdminServer 关闭</translation>
    </message>
    <message>
        <source>how long the AdminServer waits between two snapshots</source>
        <translation>AdminServer 两次生成快照之间的最短间隔</translation>
    </message>
    <message>
        <source>the AdminServer takes snapshots when it is asked to</source>
        <translation>允许通过 AdminServer 生成快照</translation>
    </message>
    <message>
        <source>metrics for Prometheus, with org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider</source>
        <translation>Prometheus 指标，需使用 org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider</translation>
    </message>
    <message>
        <source>the address at which Prometheus asks</source>
        <translation>供 Prometheus 抓取指标的地址</translation>
    </message>
    <message>
        <source>the port at which Prometheus asks; 0: any free one</source>
        <translation>供 Prometheus 抓取指标的端口；0：任意空闲端口</translation>
    </message>
    <message>
        <source>observer or participant; the line of the server itself decides</source>
        <translation>observer 或 participant；以服务器自己的 server 行为准</translation>
    </message>
    <message>
        <source>a server that is listed alone runs alone; false: it is an ensemble, which others can join</source>
        <translation>只列出一台服务器时，它单独运行；false：它是一个集群，其他服务器可以加入</translation>
    </message>
    <message>
        <source>is not possible; 3 is the only one left</source>
        <translation>不可用；只剩下 3 可选</translation>
    </message>
    <message>
        <source>how a leader is elected</source>
        <translation>如何选举 Leader</translation>
    </message>
    <message>
        <source>the file with the server, group and weight lines</source>
        <translation>包含 server、group 和 weight 行的文件</translation>
    </message>
    <message>
        <source>how new the server, group and weight lines are: a hexadecimal number</source>
        <translation>server、group 和 weight 行的新旧程度：一个十六进制数</translation>
    </message>
    <message>
        <source>has no id; write server.N with a number from 0 up</source>
        <translation>没有 id；请写 server.N，N 是从 0 开始的数字</translation>
    </message>
    <message>
        <source>a server of the ensemble: host:quorumPort:electionPort, then :observer where it is one, then ;clientPort</source>
        <translation>集群中的一台服务器：host:quorumPort:electionPort，若是观察者则再加 :observer，然后是 ;clientPort</translation>
    </message>
    <message>
        <source>has no id; write group.N with a number from 0 up</source>
        <translation>没有 id；请写 group.N，N 是从 0 开始的数字</translation>
    </message>
    <message>
        <source>the servers of a group, with colons between; a majority of most groups decides</source>
        <translation>一个组的服务器，以冒号分隔；过半数的组各有过半数同意才算通过</translation>
    </message>
    <message>
        <source>has no id; write weight.N with the id of a server</source>
        <translation>没有 id；请写 weight.N，N 是一台服务器的 id</translation>
    </message>
    <message>
        <source>how much a server&apos;s vote counts in its group</source>
        <translation>服务器的选票在其组中的权重</translation>
    </message>
    <message>
        <source>&quot;%1&quot; in %2 is no four-letter word</source>
        <translation>%2 中的“%1”不是四字命令</translation>
    </message>
    <message>
        <source>%1 cannot be none: mntr and the AdminServer tell the metrics all the same</source>
        <translation>%1 不能是 none：mntr 和 AdminServer 同样会给出指标</translation>
    </message>
    <message>
        <source>is not built in; write %1, or remove the line</source>
        <translation>没有内置；请写 %1，或移除该行</translation>
    </message>
    <message>
        <source>is neither observer nor participant; write one of them</source>
        <translation>既不是 observer 也不是 participant；请写其中之一</translation>
    </message>
    <message>
        <source>%1: server %2 is listed twice; remove one of the lines</source>
        <translation>%1：服务器 %2 列出了两次；请移除其中一行</translation>
    </message>
    <message>
        <source>is not a list of servers; write their ids with colons between, such as 1:2:3</source>
        <translation>不是服务器列表；请写出它们的 id，以冒号分隔，例如 1:2:3</translation>
    </message>
    <message>
        <source>%1: server %2 stands in group %3 already; a server has one group</source>
        <translation>%1：服务器 %2 已在组 %3 中；一台服务器只有一个组</translation>
    </message>
    <message>
        <source>a remark stands on a line of its own, which begins with #; write %1</source>
        <translation>注释要单独成行，以 # 开头；请写 %1</translation>
    </message>
    <message>
        <source>write the name without quotation marks</source>
        <translation>请去掉名称的引号</translation>
    </message>
    <message>
        <source>%1 must stand in the dynamicConfigFile, %2; move it there, or remove the line dynamicConfigFile</source>
        <translation>%1 必须放在 dynamicConfigFile %2 中；请移到那里，或移除 dynamicConfigFile 行</translation>
    </message>
    <message>
        <source>%1: there is no file %2; correct dynamicConfigFile, or remove it and write the servers into this file%3</source>
        <translation>%1：没有文件 %2；请更正 dynamicConfigFile，或移除它并把服务器写入此文件%3</translation>
    </message>
    <message>
        <source> (the name counts from where the server is started)</source>
        <translation>（相对路径从启动服务器时所在的目录算起）</translation>
    </message>
    <message>
        <source>cannot stand here: the version is the ending of this file&apos;s name</source>
        <translation>不能放在这里：版本是此文件名的结尾</translation>
    </message>
    <message>
        <source>cannot stand here, but only server, group and weight lines; move it to %1</source>
        <translation>不能放在这里，这里只能有 server、group 和 weight 行；请把它移到 %1</translation>
    </message>
    <message>
        <source>names no directory; write its path</source>
        <translation>没有给出目录；请写出它的路径</translation>
    </message>
    <message>
        <source>%1: Apache ZooKeeper reads this name as %2, and there is data there%3</source>
        <translation>%1：Apache ZooKeeper 把此名称读作 %2，而那里有数据%3</translation>
    </message>
    <message>
        <source>; this server uses %1, which has data too</source>
        <translation>；此服务器使用 %1，其中也有数据</translation>
    </message>
    <message>
        <source>, which this server uses</source>
        <translation>，此服务器使用它</translation>
    </message>
    <message>
        <source>%1 is missing; write into it which of the servers in %2 this one is, such as %3</source>
        <translation>缺少 %1；请在其中写明 %2 中的哪一台服务器是本机，例如 %3</translation>
    </message>
    <message>
        <source>%1 must hold nothing but the number of this server, from 0 up%2</source>
        <translation>%1 中只能有此服务器的编号，从 0 开始%2</translation>
    </message>
    <message>
        <source>: %1</source>
        <translation>：%1</translation>
    </message>
    <message>
        <source>%1 says that this is server %2, but %3 has no line server.%2; correct one of the two</source>
        <translation>按 %1，这是服务器 %2，但 %3 中没有 server.%2 行；请更正其中之一</translation>
    </message>
    <message>
        <source>%1: %2 %3</source>
        <translation>%1：%2 %3</translation>
    </message>
    <message>
        <source>%1: write the value without quotation marks</source>
        <translation>%1：请去掉值的引号</translation>
    </message>
    <message>
        <source>%1 %2%3</source>
        <translation>%1 %2%3</translation>
    </message>
    <message>
        <source>; a remark stands on a line of its own, which begins with #</source>
        <translation>；注释要单独成行，以 # 开头</translation>
    </message>
    <message>
        <source>%1=%2 is below %3, and counts as %3</source>
        <translation>%1=%2 低于 %3，按 %3 计</translation>
    </message>
    <message>
        <source>is not possible; give %1 from %2 to %3</source>
        <translation>不可用；请给出%1，从 %2 到 %3</translation>
    </message>
    <message>
        <source>is neither true nor false; write one of them</source>
        <translation>既不是 true 也不是 false；请写其中之一</translation>
    </message>
    <message>
        <source>%1=%2 counts as %3: only %4</source>
        <translation>%1=%2 按 %3 计：只有 %4</translation>
    </message>
    <message>
        <source>%1 turns it off</source>
        <translation>%1 会关闭它</translation>
    </message>
    <message>
        <source>%1 turns it on</source>
        <translation>%1 会启用它</translation>
    </message>
    <message>
        <source>%1 has no effect: %2</source>
        <translation>%1 不起作用：%2</translation>
    </message>
    <message>
        <source>%1: %2 stands in line %3 already with another value; give each server a number of its own, or remove one of the two</source>
        <translation>%1：%2 在第 %3 行已有另一个值；请给每台服务器一个自己的编号，或移除两者之一</translation>
    </message>
    <message>
        <source>%1: %2 stands in line %3 too, with another value; the last one counts</source>
        <translation>%1：%2 在第 %3 行也有，值不同；以最后一个为准</translation>
    </message>
    <message>
        <source>%1 does not count: %2 has it too</source>
        <translation>%1 不起作用：%2 也有它</translation>
    </message>
    <message>
        <source>%1=%2 does not count: %3 says %4</source>
        <translation>%1=%2 不起作用：%3 中是 %4</translation>
    </message>
    <message>
        <source>%1 is a full-width character; write %2</source>
        <translation>%1 是全角字符；请写 %2</translation>
    </message>
    <message>
        <source>%1:%2: %3</source>
        <translation>%1:%2：%3</translation>
    </message>
    <message>
        <source>%1:%2: this line %3</source>
        <translation>%1:%2：此行%3</translation>
    </message>
    <message>
        <source>%1; write host:quorumPort:electionPort, then :observer where it is one, then ;clientPort where it says its client port</source>
        <translation>%1；请写 host:quorumPort:electionPort，若是观察者则再加 :observer，若要给出客户端端口则再加 ;clientPort</translation>
    </message>
    <message>
        <source>names several addresses, which this server cannot use yet; give one</source>
        <translation>给出了多个地址，此服务器还不能使用；请只给一个</translation>
    </message>
    <message>
        <source>has brackets that do not match</source>
        <translation>方括号不匹配</translation>
    </message>
    <message>
        <source>does not have a host, a quorum port and an election port</source>
        <translation>没有同时给出主机、quorum 端口和选举端口</translation>
    </message>
    <message>
        <source>has no host</source>
        <translation>没有主机</translation>
    </message>
    <message>
        <source>has the quorum port &quot;%1&quot;, which is no number from 1 to 65535</source>
        <translation>的 quorum 端口是“%1”，它不是 1 到 65535 的数字</translation>
    </message>
    <message>
        <source>has the election port &quot;%1&quot;, which is no number from 1 to 65535</source>
        <translation>的选举端口是“%1”，它不是 1 到 65535 的数字</translation>
    </message>
    <message>
        <source>has the role &quot;%1&quot;; write participant or observer</source>
        <translation>的角色是“%1”；请写 participant 或 observer</translation>
    </message>
    <message>
        <source>has no client port from 1 to 65535 behind the semicolon</source>
        <translation>的分号后面没有 1 到 65535 的客户端端口</translation>
    </message>
    <message>
        <source>TLS is spoken with clients only</source>
        <translation>TLS 只用于与客户端通信</translation>
    </message>
    <message>
        <source>TLS between servers is not built</source>
        <translation>未实现服务器之间的 TLS</translation>
    </message>
    <message>
        <source>SASL is not built</source>
        <translation>未实现 SASL</translation>
    </message>
    <message>
        <source>a server runs on one thread, and its disk on another: there is no pool to size</source>
        <translation>服务器用一个线程，磁盘用另一个线程：没有需要设置大小的线程池</translation>
    </message>
    <message>
        <source>answers are encoded straight from the tree: there is no cache to bound</source>
        <translation>响应直接由树编码：没有需要限制大小的缓存</translation>
    </message>
    <message>
        <source>reconfiguration is not built; change the servers&apos; files, and start the servers again</source>
        <translation>未实现重新配置；请更改服务器的文件，然后重新启动服务器</translation>
    </message>
    <message>
        <source>there is no JVM</source>
        <translation>没有 JVM</translation>
    </message>
    <message>
        <source>a server has one address here</source>
        <translation>这里的服务器只有一个地址</translation>
    </message>
    <message>
        <source>local sessions are not built; every session is global</source>
        <translation>未实现本地会话；所有会话都是全局的</translation>
    </message>
    <message>
        <source>there is one table of watches, cleaned at once</source>
        <translation>监视只有一张表，失效的监视立即清理</translation>
    </message>
    <message>
        <source>followers do not feed observers; each observer follows the leader</source>
        <translation>Follower 不为观察者提供数据；每个观察者都跟随 Leader</translation>
    </message>
    <message>
        <source>a request of a learner takes one way here</source>
        <translation>这里 learner 的请求只有一条处理路径</translation>
    </message>
    <message>
        <source>nothing that this server sends or closes blocks</source>
        <translation>此服务器发送数据和关闭连接都不会阻塞</translation>
    </message>
    <message>
        <source>buffers grow as they are needed</source>
        <translation>缓冲区按需增长</translation>
    </message>
    <message>
        <source>what is measured waits in no queue</source>
        <translation>指标数据不经过队列</translation>
    </message>
    <message>
        <source>quantiles are of everything since the start, or since srst</source>
        <translation>分位数是自启动或自 srst 以来全部数据的</translation>
    </message>
    <message>
        <source>the oracle of two servers is not built: a quorum of them would need both</source>
        <translation>未实现两台服务器的 oracle：两台服务器的法定人数需要两台都在</translation>
    </message>
    <message>
        <source>restore is refused; see the AdminServer&apos;s commands</source>
        <translation>拒绝 restore；请参阅 AdminServer 的命令</translation>
    </message>
    <message>
        <source>the AdminServer speaks HTTP/1.1 and 1.0</source>
        <translation>AdminServer 使用 HTTP/1.1 和 1.0</translation>
    </message>
    <message>
        <source>TTL znodes have the form that 3.5.4 and later give them</source>
        <translation>TTL 节点采用 3.5.4 及以后版本的形式</translation>
    </message>
    <message>
        <source>the disk is given what has gathered as soon as it may be</source>
        <translation>一旦允许，就把已积累的写入交给磁盘</translation>
    </message>
    <message>
        <source>a request that waits is let in as soon as there is room</source>
        <translation>一有空位，等待的请求就会放行</translation>
    </message>
    <message>
        <source>request_throttle_max_requests=0 turns it off</source>
        <translation>request_throttle_max_requests=0 会关闭它</translation>
    </message>
    <message>
        <source>a server that stops lets nothing more in</source>
        <translation>服务器停止过程中不再放行任何请求</translation>
    </message>
    <message>
        <source>what a closed connection sent and nobody has begun is dropped</source>
        <translation>已关闭的连接发来而尚未开始处理的内容会被丢弃</translation>
    </message>
    <message>
        <source>requests wait at the door, and fail nowhere for that</source>
        <translation>请求在入口处等待，不会因此失败</translation>
    </message>
    <message>
        <source>a connection of the election port is kept for as long as it stands</source>
        <translation>选举端口的连接只要存在就一直保留</translation>
    </message>
    <message>
        <source>a leader waits initLimit ticks for its quorum</source>
        <translation>Leader 等待法定人数的时限是 initLimit 个 tick</translation>
    </message>
    <message>
        <source>snapshots for learners are streamed piece by piece, all at once</source>
        <translation>发给各 learner 的快照分段传输，同时进行</translation>
    </message>
    <message>
        <source>an observer dials again at once, and then more slowly</source>
        <translation>观察者先立即重新连接，之后逐渐放慢</translation>
    </message>
    <message>
        <source>an observer waits for nothing before it votes</source>
        <translation>观察者投票之前不等待任何条件</translation>
    </message>
    <message>
        <source>a learner gets a snapshot where it lacks too much for a DIFF</source>
        <translation>缺少太多而无法用 DIFF 时，learner 会收到快照</translation>
    </message>
    <message>
        <source>a learner waits longer after each failure</source>
        <translation>learner 每次失败后等待更久</translation>
    </message>
    <message>
        <source>N_ack_latency always samples one transaction in a thousand</source>
        <translation>N_ack_latency 总是从每一千个事务中抽样一个</translation>
    </message>
    <message>
        <source>there is no Netty</source>
        <translation>没有 Netty</translation>
    </message>
    <message>
        <source>there is one way to take connections</source>
        <translation>接受连接只有一种方式</translation>
    </message>
    <message>
        <source>a transaction may be as large as its request made it</source>
        <translation>事务的大小由它的请求决定，没有另外的上限</translation>
    </message>
    <message>
        <source>a request is judged where it becomes a transaction</source>
        <translation>请求在转换为事务时进行检查</translation>
    </message>
    <message>
        <source>the ip scheme goes by the address that a connection comes from</source>
        <translation>ip scheme 以连接的来源地址为准</translation>
    </message>
    <message>
        <source>enforce.auth.enabled is not built</source>
        <translation>未实现 enforce.auth.enabled</translation>
    </message>
    <message>
        <source>the ensemble authentication scheme is not built</source>
        <translation>未实现集群认证的 scheme</translation>
    </message>
    <message>
        <source>the audit log is not built</source>
        <translation>未实现审计日志</translation>
    </message>
    <message>
        <source>revoked certificates are not looked up; give them an authority of their own</source>
        <translation>不查询已吊销的证书；请为证书使用单独的颁发机构</translation>
    </message>
    <message>
        <source>names in clients&apos; certificates are not compared with where the clients are</source>
        <translation>不会把客户端证书中的名称与客户端的地址比较</translation>
    </message>
    <message>
        <source>a Java class cannot be loaded here</source>
        <translation>这里无法加载 Java 类</translation>
    </message>
    <message>
        <source>the trace of a server tells the same</source>
        <translation>服务器的跟踪信息提供同样的内容</translation>
    </message>
    <message>
        <source>read_per_namespace and write_per_namespace tell of paths</source>
        <translation>read_per_namespace 和 write_per_namespace 会给出各路径的情况</translation>
    </message>
    <message>
        <source>is not possible; give a number from 0 to 1</source>
        <translation>不可用；请给出从 0 到 1 的数字</translation>
    </message>
    <message>
        <source>is no path; write one such as /commands</source>
        <translation>不是路径；请写成 /commands 这样</translation>
    </message>
    <message>
        <source>is no method; write gz or snappy, or nothing for snapshots as they are</source>
        <translation>不是压缩方式；请写 gz 或 snappy，或留空表示不压缩快照</translation>
    </message>
    <message>
        <source>is no version; write a hexadecimal number, or remove the line</source>
        <translation>不是版本；请写十六进制数，或移除该行</translation>
    </message>
    <message>
        <source>must be user:digest; make one with Apache&apos;s DigestAuthenticationProvider or viv</source>
        <translation>必须是 user:digest；请用 Apache 的 DigestAuthenticationProvider 或 viv 生成</translation>
    </message>
    <message>
        <source>is not known here; write SHA1, SHA-256 or SHA3-256, or either with 224, 384 or 512, or MD5</source>
        <translation>在这里不受支持；请写 SHA1、SHA-256 或 SHA3-256（后两者也可用 224、384 或 512），或 MD5</translation>
    </message>
    <message>
        <source>is a format of Java&apos;s own, which is not read here; convert the file with keytool -importkeystore -srckeystore FILE -destkeystore FILE.p12 -deststoretype PKCS12, and name that one</source>
        <translation>是 Java 自己的格式，这里不读取；请用 keytool -importkeystore -srckeystore FILE -destkeystore FILE.p12 -deststoretype PKCS12 转换该文件，并指定转换后的文件</translation>
    </message>
    <message>
        <source>is no format of key stores; write PEM or PKCS12</source>
        <translation>不是密钥库的格式；请写 PEM 或 PKCS12</translation>
    </message>
    <message>
        <source>names no protocol; write TLSv1.2, TLSv1.3 or both</source>
        <translation>没有给出协议；请写 TLSv1.2、TLSv1.3 或两者</translation>
    </message>
    <message>
        <source>names a protocol that is not spoken here; write TLSv1.2, TLSv1.3 or both</source>
        <translation>给出了这里不使用的协议；请写 TLSv1.2、TLSv1.3 或两者</translation>
    </message>
    <message>
        <source>is no protocol that is spoken here; write TLSv1.3 or TLSv1.2</source>
        <translation>不是这里使用的协议；请写 TLSv1.3 或 TLSv1.2</translation>
    </message>
    <message>
        <source>is none of need, want and none; write one of them</source>
        <translation>不是 need、want 或 none；请写其中之一</translation>
    </message>
    <message>
        <source>is not possible; give milliseconds from 1 up</source>
        <translation>不可用；请给出从 1 开始的毫秒数</translation>
    </message>
    <message>
        <source>A notification of %1 bytes ends before its fields do; the peer&apos;s version may be unknown to this server.</source>
        <translation>%1 字节的通知在字段结束之前就结束了；对方的版本可能不为此服务器所知。</translation>
    </message>
    <message>
        <source>A notification names the server state %1, which does not exist.</source>
        <translation>通知中的服务器状态 %1 不存在。</translation>
    </message>
    <message>
        <source>A peer began with the unknown election protocol version %1.</source>
        <translation>对方以未知的选举协议版本 %1 开始。</translation>
    </message>
    <message>
        <source>A peer called itself server %1; ids are 0 and up.</source>
        <translation>对方自称服务器 %1；id 从 0 开始。</translation>
    </message>
    <message>
        <source>A handshake&apos;s address of %1 bytes is not within 1 and %2.</source>
        <translation>握手中的地址有 %1 字节，不在 1 到 %2 之间。</translation>
    </message>
    <message>
        <source>A handshake of server %1 holds &quot;%2&quot; where host:port belongs.</source>
        <translation>服务器 %1 的握手中是“%2”，而这里应为 host:port。</translation>
    </message>
    <message>
        <source>the server runs, but its ensemble has no leader. Start more of its servers</source>
        <translation>服务器在运行，但它的集群没有 Leader。请启动更多服务器</translation>
    </message>
    <message>
        <source>what answers there is not ZooKeeper: correct the port</source>
        <translation>那里响应的不是 ZooKeeper：请更正端口</translation>
    </message>
    <message>
        <source>this program opens no tunnels</source>
        <translation>此程序不支持隧道</translation>
    </message>
    <message>
        <source>there is no tunnel</source>
        <translation>没有隧道</translation>
    </message>
    <message>
        <source>ssh is connected to %1, its end here is %2</source>
        <translation>ssh 已连接到 %1，它在本机的一端是 %2</translation>
    </message>
    <message>
        <source>Try the same with ssh in a terminal: what it says there is what it says here.</source>
        <translation>请在终端中用 ssh 做同样的尝试：那里的提示与这里相同。</translation>
    </message>
    <message>
        <source>the far end of the tunnel looks it up</source>
        <translation>由隧道的远端解析</translation>
    </message>
    <message>
        <source>its name is not known</source>
        <translation>它的名称无法解析</translation>
    </message>
    <message>
        <source>Correct the files of this connection&apos;s TLS, and the password of the key.</source>
        <translation>请更正此连接的 TLS 文件和密钥的密码。</translation>
    </message>
    <message>
        <source>TLS has no usable files</source>
        <translation>没有可用的 TLS 文件</translation>
    </message>
    <message>
        <source>there is no connection</source>
        <translation>没有连接</translation>
    </message>
    <message>
        <source>this connection does not use it</source>
        <translation>此连接不使用它</translation>
    </message>
    <message>
        <source>there is no TLS</source>
        <translation>没有 TLS</translation>
    </message>
    <message>
        <source>there is no session</source>
        <translation>没有会话</translation>
    </message>
    <message>
        <source>this connection has no identity</source>
        <translation>此连接没有身份</translation>
    </message>
    <message>
        <source>the identity was refused</source>
        <translation>身份被拒绝</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>没有及时响应</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Correct the host&apos;s name, or see to it that this machine&apos;s name service knows %1 (a missing VPN or search domain is the usual cause); its address will do as well.</source>
        <translation>请更正主机名，或让这台机器的名称服务能解析 %1（常见原因是没有连上 VPN 或缺少搜索域）；也可以直接使用它的地址。</translation>
    </message>
    <message>
        <source>it is an address</source>
        <translation>它是一个地址</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 的地址是 %2</translation>
    </message>
    <message>
        <source>the tunnel&apos;s end here takes the connection</source>
        <translation>隧道在本机的一端接受连接</translation>
    </message>
    <message>
        <source>Start the server, or correct the port: clientPort in its zoo.cfg says it (2181 is the usual one, %1 was tried). Nothing on that machine listens there.</source>
        <translation>请启动服务器，或更正端口：端口见它的 zoo.cfg 中的 clientPort（通常是 2181，这里尝试的是 %1）。那台机器上没有程序监听该端口。</translation>
    </message>
    <message>
        <source>A firewall on the way may swallow it, or the machine is down: try to reach port %1 of %2 from another place.</source>
        <translation>可能被途中的防火墙丢弃，或那台机器没有开机：请从别处尝试访问 %2 的端口 %1。</translation>
    </message>
    <message>
        <source>%1, %2, %3</source>
        <translation>%1，%2，%3</translation>
    </message>
    <message>
        <source>The certificate&apos;s name is not compared with the host&apos;s, so another machine with a certificate of the same authority could stand in between. Turn the check on.</source>
        <translation>没有核对证书中的名称与主机是否一致，因此持有同一机构所发证书的其他机器可能冒充它。请启用此检查。</translation>
    </message>
    <message>
        <source>this port speaks ZooKeeper in clear, not TLS</source>
        <translation>此端口使用明文 ZooKeeper 协议，而不是 TLS</translation>
    </message>
    <message>
        <source>Turn TLS off for this connection, or give the server&apos;s secureClientPort instead.</source>
        <translation>请为此连接关闭 TLS，或改用服务器的 secureClientPort。</translation>
    </message>
    <message>
        <source>Look at the certificate that it shows. If it is the right one, give the certificate of its authority as the trusted one (PEM).</source>
        <translation>请查看它出示的证书。如果证书无误，请把它的颁发机构的证书指定为受信任的证书 (PEM)。</translation>
    </message>
    <message>
        <source>Connect by a name that stands in the certificate, or have one made that names this host.</source>
        <translation>请用证书中的名称连接，或申请一张包含此主机名的证书。</translation>
    </message>
    <message>
        <source>The server needs a new certificate; compare the clocks, too.</source>
        <translation>服务器需要新的证书；也请核对时钟。</translation>
    </message>
    <message>
        <source>The server wants to see a certificate that it trusts: give the client certificate and its key (PEM).</source>
        <translation>服务器要求出示它所信任的证书：请提供客户端证书及其密钥 (PEM)。</translation>
    </message>
    <message>
        <source>Compare the protocols and ciphers of both sides.</source>
        <translation>请比较双方的协议和加密套件。</translation>
    </message>
    <message>
        <source>Is this the server&apos;s secureClientPort? What listens there does not answer as a TLS server does.</source>
        <translation>这是服务器的 secureClientPort 吗？那里监听的程序没有像 TLS 服务器那样响应。</translation>
    </message>
    <message>
        <source>ZooKeeper %1%2</source>
        <translation>ZooKeeper %1%2</translation>
    </message>
    <message>
        <source>, %1</source>
        <translation>，%1</translation>
    </message>
    <message>
        <source>the server does not answer srvr: the word is not in its whitelist</source>
        <translation>服务器不响应 srvr：该命令不在它的白名单中</translation>
    </message>
    <message>
        <source>Sessions do not need it. To see roles and versions, put 4lw.commands.whitelist=srvr (or more) into its zoo.cfg.</source>
        <translation>会话不需要它。要查看角色和版本，请在它的 zoo.cfg 中加入 4lw.commands.whitelist=srvr（或更多命令）。</translation>
    </message>
    <message>
        <source>the server runs, but serves nobody: its ensemble has no quorum, or it is just starting</source>
        <translation>服务器在运行，但不提供服务：它的集群不足法定人数，或它刚刚启动</translation>
    </message>
    <message>
        <source>Look at the other members: more than half of them must run and reach one another on their quorum and election ports.</source>
        <translation>请检查其他成员：必须有过半数的成员在运行，并能通过 quorum 端口和选举端口互相访问。</translation>
    </message>
    <message>
        <source>The way through the tunnel ends there: correct the host and port as the far machine knows them.</source>
        <translation>经过隧道后无法到达那里：请按远端机器能识别的名称更正主机和端口。</translation>
    </message>
    <message>
        <source>this port speaks TLS, and was spoken to in clear</source>
        <translation>此端口使用 TLS，而收到的是明文</translation>
    </message>
    <message>
        <source>Turn TLS on for this connection, or give the server&apos;s clientPort instead.</source>
        <translation>请为此连接启用 TLS，或改用服务器的 clientPort。</translation>
    </message>
    <message>
        <source>the port takes connections and says nothing within %1</source>
        <translation>该端口接受连接，但在 %1 内没有任何响应</translation>
    </message>
    <message>
        <source>Is it ZooKeeper&apos;s client port, and not the one for quorum or election? A server that hangs, or a proxy whose other side is gone, looks like this as well.</source>
        <translation>它是 ZooKeeper 的客户端端口，而不是 quorum 端口或选举端口吗？服务器失去响应，或代理的另一端已不存在时，也是这种表现。</translation>
    </message>
    <message>
        <source>no answer to srvr: %1</source>
        <translation>srvr 没有得到响应：%1</translation>
    </message>
    <message>
        <source>Some servers and proxies refuse four-letter words. If there is no session either, something else listens there.</source>
        <translation>有些服务器和代理会拒绝四字命令。如果也没有会话，那么在那里监听的是别的程序。</translation>
    </message>
    <message>
        <source>what listens there does not answer as ZooKeeper does</source>
        <translation>那里监听的程序没有像 ZooKeeper 那样响应</translation>
    </message>
    <message>
        <source>Correct the port: another service has this one.</source>
        <translation>请更正端口：这是另一个服务的端口。</translation>
    </message>
    <message>
        <source>session %1 on %2, timeout %3 ms%4</source>
        <translation>会话 %1，位于 %2，超时 %3 ms%4</translation>
    </message>
    <message>
        <source> (%1 ms were asked for)</source>
        <translation>（请求的是 %1 ms）</translation>
    </message>
    <message>
        <source>This member has no quorum and takes no writes.</source>
        <translation>此成员所在的一方不足法定人数，不接受写入。</translation>
    </message>
    <message>
        <source>no server opened a session within %1</source>
        <translation>在 %1 内没有服务器建立会话</translation>
    </message>
    <message>
        <source>If every step above is fine, the ensemble may have no quorum, the server may have reached maxClientCnxns for this machine, or it may demand SASL: its log says which.</source>
        <translation>如果以上各步都正常，可能是集群不足法定人数，或服务器对这台机器的连接已达到 maxClientCnxns，或它要求 SASL：原因见它的日志。</translation>
    </message>
    <message>
        <source>Correct the user and the password, or leave this identity out.</source>
        <translation>请更正用户和密码，或去掉这个身份。</translation>
    </message>
    <message>
        <source>The connection was lost meanwhile: look again.</source>
        <translation>连接在此期间断开：请再试一次。</translation>
    </message>
    <message>
        <source>%1 taken; whether the password is right shows only where an ACL asks for it</source>
        <translation>已接受 %1；密码是否正确，要到 ACL 需要它时才知道</translation>
    </message>
    <message>
        <source>%1 has %2%3</source>
        <translation>%1 有 %2%3</translation>
    </message>
    <message>
        <source> child</source>
        <translation> 个子节点</translation>
    </message>
    <message>
        <source> children</source>
        <translation> 个子节点</translation>
    </message>
    <message>
        <source>there is no znode %1 (NoNode)</source>
        <translation>没有节点 %1 (NoNode)</translation>
    </message>
    <message>
        <source>The chroot does not exist: correct it, or connect without one and create it.</source>
        <translation>chroot 不存在：请更正它，或不用 chroot 连接并创建它。</translation>
    </message>
    <message>
        <source>A chroot is written once, behind the last host: %1</source>
        <translation>chroot 只写一次，放在最后一个主机之后：%1</translation>
    </message>
    <message>
        <source>these identities may not read %1 (NoAuth)</source>
        <translation>这些身份无权读取 %1 (NoAuth)</translation>
    </message>
    <message>
        <source>Its ACL asks for an identity: give a user and a password that stand in it.</source>
        <translation>它的 ACL 需要身份：请提供其中列出的用户和密码。</translation>
    </message>
    <message>
        <source>No ACL entry of %1 fits: correct the user or the password, or add the identity that it names.</source>
        <translation>%1 的 ACL 中没有匹配的条目：请更正用户或密码，或加入它所列出的身份。</translation>
    </message>
    <message>
        <source>Look again; if it stays so, the server&apos;s log says why.</source>
        <translation>请再试一次；如果仍然如此，原因见服务器的日志。</translation>
    </message>
    <message>
        <source>it says nothing</source>
        <translation>它没有任何响应</translation>
    </message>
    <message>
        <source>it says more than an answer to a word has</source>
        <translation>它的响应超出了对一条命令的回答</translation>
    </message>
    <message>
        <source>%1 is cut short or broken at byte %2</source>
        <translation>%1：在第 %2 字节处被截断或损坏</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>the server failed</source>
        <translation>服务器出错</translation>
    </message>
    <message>
        <source>not carried out, because another part of the multi failed</source>
        <translation>没有执行，因为 multi 的另一部分失败了</translation>
    </message>
    <message>
        <source>the server&apos;s data is inconsistent</source>
        <translation>服务器的数据不一致</translation>
    </message>
    <message>
        <source>the connection was lost; the request may or may not have been carried out</source>
        <translation>连接已断开；请求可能已执行，也可能没有</translation>
    </message>
    <message>
        <source>the server could not read the request</source>
        <translation>服务器无法读取该请求</translation>
    </message>
    <message>
        <source>the server does not offer this operation</source>
        <translation>服务器不支持此操作</translation>
    </message>
    <message>
        <source>the operation took too long</source>
        <translation>操作用时过长</translation>
    </message>
    <message>
        <source>the arguments are not valid</source>
        <translation>参数无效</translation>
    </message>
    <message>
        <source>the session is not known</source>
        <translation>会话未知</translation>
    </message>
    <message>
        <source>the new configuration has no quorum</source>
        <translation>新配置不足法定人数</translation>
    </message>
    <message>
        <source>another reconfiguration is going on</source>
        <translation>另一次重新配置正在进行</translation>
    </message>
    <message>
        <source>the request was refused</source>
        <translation>请求被拒绝</translation>
    </message>
    <message>
        <source>the znode does not exist</source>
        <translation>节点不存在</translation>
    </message>
    <message>
        <source>the ACL does not permit this</source>
        <translation>ACL 不允许</translation>
    </message>
    <message>
        <source>the znode has another version</source>
        <translation>节点是另一个版本</translation>
    </message>
    <message>
        <source>an ephemeral znode cannot have children</source>
        <translation>临时节点不能有子节点</translation>
    </message>
    <message>
        <source>the znode exists already</source>
        <translation>节点已存在</translation>
    </message>
    <message>
        <source>the znode has children</source>
        <translation>节点有子节点</translation>
    </message>
    <message>
        <source>the callback is not valid</source>
        <translation>回调无效</translation>
    </message>
    <message>
        <source>the ACL is not valid</source>
        <translation>ACL 无效</translation>
    </message>
    <message>
        <source>the session has moved to another server</source>
        <translation>会话已转移到另一台服务器</translation>
    </message>
    <message>
        <source>the server is read-only at present</source>
        <translation>服务器目前是只读的</translation>
    </message>
    <message>
        <source>a local session cannot have ephemeral znodes</source>
        <translation>本地会话不能有临时节点</translation>
    </message>
    <message>
        <source>there is no such watch</source>
        <translation>没有这个监视</translation>
    </message>
    <message>
        <source>the request timed out</source>
        <translation>请求超时</translation>
    </message>
    <message>
        <source>reconfiguration is disabled</source>
        <translation>重新配置已禁用</translation>
    </message>
    <message>
        <source>the server demands SASL authentication</source>
        <translation>服务器要求 SASL 认证</translation>
    </message>
    <message>
        <source>the quota is exceeded</source>
        <translation>配额已超出</translation>
    </message>
    <message>
        <source>the server is throttling requests</source>
        <translation>服务器正在限制请求</translation>
    </message>
    <message>
        <source>an error that ZooKeeper does not define</source>
        <translation>ZooKeeper 未定义的错误</translation>
    </message>
    <message>
        <source>ConnectRequest</source>
        <translation>ConnectRequest</translation>
    </message>
    <message>
        <source>ConnectResponse</source>
        <translation>ConnectResponse</translation>
    </message>
    <message>
        <source>MultiHeader</source>
        <translation>MultiHeader</translation>
    </message>
    <message>
        <source>an operation of a multi</source>
        <translation>multi 的一个操作</translation>
    </message>
    <message>
        <source>a forwarded request</source>
        <translation>转发的请求</translation>
    </message>
    <message>
        <source>the sessions of a PING</source>
        <translation>PING 中的会话</translation>
    </message>
    <message>
        <source>a quorum packet claims %1 bytes of data</source>
        <translation>一个 quorum 数据包的数据长度写着 %1 字节</translation>
    </message>
    <message>
        <source>a quorum packet claims %1 identities</source>
        <translation>一个 quorum 数据包的身份数写着 %1 个</translation>
    </message>
    <message>
        <source>an identity in a quorum packet claims %1 bytes</source>
        <translation>quorum 数据包中一个身份的长度写着 %1 字节</translation>
    </message>
    <message>
        <source>op %1 is no transaction</source>
        <translation>操作 %1 不是事务</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2. Let this user read it, or put it away.</source>
        <translation>无法读取 %1：%2。请允许此用户读取它，或把它移走。</translation>
    </message>
    <message>
        <source>%1 cannot be removed: %2. Let this user write in its directory.</source>
        <translation>无法移除 %1：%2。请允许此用户写入它所在的目录。</translation>
    </message>
    <message>
        <source>There is no lab in %1 any more.</source>
        <translation>%1 中已没有实验集群。</translation>
    </message>
    <message>
        <source>A lab has at most %1 servers; ask for fewer.</source>
        <translation>一个实验集群最多有 %1 台服务器；请减少数量。</translation>
    </message>
    <message>
        <source>The client ports would go beyond %1; choose a smaller first one.</source>
        <translation>客户端端口会超过 %1；请选择较小的起始端口。</translation>
    </message>
    <message>
        <source>The quorum ports would go beyond %1; choose a smaller first one.</source>
        <translation>quorum 端口会超过 %1；请选择较小的起始端口。</translation>
    </message>
    <message>
        <source>The election ports would go beyond %1; choose a smaller first one.</source>
        <translation>选举端口会超过 %1；请选择较小的起始端口。</translation>
    </message>
    <message>
        <source>A lab has at most %1 servers.</source>
        <translation>一个实验集群最多有 %1 台服务器。</translation>
    </message>
    <message>
        <source>Its servers vote in groups, which only %1 and the files of the others can extend.</source>
        <translation>它的服务器按组投票，只有 %1 和其他服务器的同类文件才能扩展这些组。</translation>
    </message>
    <message>
        <source>There is no server %1 in this ensemble.</source>
        <translation>此集群中没有服务器 %1。</translation>
    </message>
    <message>
        <source>It is the last server. Delete the lab instead.</source>
        <translation>这是最后一台服务器。请改为删除实验集群。</translation>
    </message>
    <message>
        <source>Server %1 is the last that votes: observers cannot lead.</source>
        <translation>服务器 %1 是最后一台参与投票的：观察者不能成为 Leader。</translation>
    </message>
    <message>
        <source>Client ports go from 1 to %1; choose another first one.</source>
        <translation>客户端端口的范围是 1 到 %1；请选择其他起始端口。</translation>
    </message>
    <message>
        <source>The servers of this lab do not hold the same yet, so something could get lost. Start the lab, and change its members while it runs.</source>
        <translation>此实验集群各服务器的内容尚不一致，可能会丢失数据。请启动实验集群，在它运行时更改成员。</translation>
    </message>
    <message>
        <source>A lab needs a name.</source>
        <translation>实验集群需要一个名称。</translation>
    </message>
    <message>
        <source>The name is too long. Choose one of at most 60 letters.</source>
        <translation>名称太长。请选择不超过 60 个字符的名称。</translation>
    </message>
    <message>
        <source>The name is also that of the lab&apos;s directory: it cannot hold line breaks or any of / \ : * ? &quot; &lt; &gt; |</source>
        <translation>名称也是实验集群的目录名：不能包含换行，也不能包含 / \ : * ? &quot; &lt; &gt; | 中的任何一个</translation>
    </message>
    <message>
        <source>The name cannot begin or end with a dot or a space.</source>
        <translation>名称不能以点或空格开头或结尾。</translation>
    </message>
    <message>
        <source>Server %1 keeps its data outside of the lab&apos;s directory, as %2 or a link says. What is there is yours to copy and to remove.</source>
        <translation>服务器 %1 的数据在实验集群的目录之外，由 %2 或某个链接指定。那里的内容请自行复制和移除。</translation>
    </message>
    <message>
        <source>The lab %1 cannot be %2: %3</source>
        <translation>无法%2实验集群 %1：%3</translation>
    </message>
    <message>
        <source>There is no lab %1 any more.</source>
        <translation>已没有实验集群 %1。</translation>
    </message>
    <message>
        <source>%1 is a link that somebody has made. Work with what it leads to by hand.</source>
        <translation>%1 是有人建立的链接。请手动处理它所指向的内容。</translation>
    </message>
    <message>
        <source>There is something in %1 already. Choose another name.</source>
        <translation>%1 中已有内容。请选择其他名称。</translation>
    </message>
    <message>
        <source>The copy needs %1 MB, and the disk of %2 has %3 MB left. Make room on it.</source>
        <translation>副本需要 %1 MB，而 %2 所在的磁盘还剩 %3 MB。请在磁盘上腾出空间。</translation>
    </message>
    <message>
        <source>There is no directory for temporary files: %1. Set TMPDIR.</source>
        <translation>没有存放临时文件的目录：%1。请设置 TMPDIR。</translation>
    </message>
    <message>
        <source>port for ssh&apos;s questions</source>
        <translation>用于 ssh 提问的端口</translation>
    </message>
    <message>
        <source>The process of server %1 has ended.</source>
        <translation>服务器 %1 的进程已结束。</translation>
    </message>
    <message>
        <source>The process of server %1 cannot be started (%2): %3</source>
        <translation>无法启动服务器 %1 的进程 (%2)：%3</translation>
    </message>
    <message>
        <source>The process of server %1 does not serve: %2</source>
        <translation>服务器 %1 的进程无法提供服务：%2</translation>
    </message>
    <message>
        <source>The process of server %1 does not answer. Crash it, and start it again.</source>
        <translation>服务器 %1 的进程没有响应。请使其崩溃，然后重新启动。</translation>
    </message>
    <message>
        <source>This process has one server only. Change the ensemble where it is hosted.</source>
        <translation>此进程只有一台服务器。请在运行该集群的地方更改集群。</translation>
    </message>
    <message>
        <source>THE KEY OF %1 HAS CHANGED. It shows %2, which is not the one that is known%3. Somebody may stand in between, so nothing was sent. Ask whoever runs that machine; only where the change is theirs, remove the old key with ssh-keygen -R and connect again</source>
        <translation>%1 的密钥已经改变。它出示的是 %2，与已记录的不同%3。可能有人冒充它，因此没有发送任何内容。请询问该机器的管理员；只有确认是对方更换了密钥，才用 ssh-keygen -R 移除旧密钥并重新连接</translation>
    </message>
    <message>
        <source>another</source>
        <translation>另一个</translation>
    </message>
    <message>
        <source>ssh ignores the key file %1 because others may read it: chmod 600 it</source>
        <translation>ssh 忽略密钥文件 %1，因为其他人可以读取它：请执行 chmod 600</translation>
    </message>
    <message>
        <source>The key file %1 cannot be read: correct its path</source>
        <translation>无法读取密钥文件 %1：请更正它的路径</translation>
    </message>
    <message>
        <source>The key file %1 is no private key that ssh understands</source>
        <translation>密钥文件 %1 不是 ssh 能识别的私钥</translation>
    </message>
    <message>
        <source>Correct the user, the key file or the password, or start ssh-agent with the right key</source>
        <translation>请更正用户、密钥文件或密码，或启动 ssh-agent 并加入正确的密钥</translation>
    </message>
    <message>
        <source>this user</source>
        <translation>此用户</translation>
    </message>
    <message>
        <source>%1 does not let %2 in. %3</source>
        <translation>%1 拒绝登录（%2）。%3</translation>
    </message>
    <message>
        <source>%1 does not let %2 in (it takes: %3). %4</source>
        <translation>%1 拒绝登录（%2；它接受：%3）。%4</translation>
    </message>
    <message>
        <source>the key of %1 is not known, and nobody has accepted it: connect again and compare its fingerprint, or put it into known_hosts with ssh in a terminal</source>
        <translation>%1 的密钥尚未记录，也没有人接受它：请重新连接并核对指纹，或在终端中用 ssh 把它加入 known_hosts</translation>
    </message>
    <message>
        <source>the name of the tunnel&apos;s machine is not known (%1): correct it, or see to it that this machine&apos;s name service or ssh&apos;s configuration knows it</source>
        <translation>隧道所经机器的名称无法解析（%1）：请更正它，或让这台机器的名称服务或 ssh 配置能够识别它</translation>
    </message>
    <message>
        <source>ssh cannot listen on port %1 here. Where a LocalForward for %2 in ssh&apos;s configuration names it, end the other ssh that has it, or go by a Host block without that line</source>
        <translation>ssh 无法监听本机的端口 %1。如果它来自 ssh 配置中 %2 的 LocalForward，请结束占用该端口的另一个 ssh，或改用不含这一行的 Host 配置</translation>
    </message>
    <message>
        <source>ssh found no free port here for its end of the tunnel: %1</source>
        <translation>ssh 在本机找不到用于隧道的空闲端口：%1</translation>
    </message>
    <message>
        <source>nobody listens for SSH on %1 (connection refused): start sshd there, or correct the port</source>
        <translation>%1 上没有程序监听 SSH（连接被拒绝）：请在那里启动 sshd，或更正端口</translation>
    </message>
    <message>
        <source>%1 does not answer for SSH: a firewall may swallow it, or the machine is down (%2)</source>
        <translation>%1 对 SSH 没有响应：可能被防火墙丢弃，或机器没有开机（%2）</translation>
    </message>
    <message>
        <source>ssh to %1 has ended: %2. Try the same with ssh in a terminal</source>
        <translation>到 %1 的 ssh 已结束：%2。请在终端中用 ssh 做同样的尝试</translation>
    </message>
    <message>
        <source>%1 does not allow tunnels to there: its sshd_config has AllowTcpForwarding no, or PermitOpen without this server</source>
        <translation>%1 不允许通往那里的隧道：它的 sshd_config 中设有 AllowTcpForwarding no，或 PermitOpen 中没有此服务器</translation>
    </message>
    <message>
        <source>%1 reaches the server&apos;s machine, and nobody listens there on that port (connection refused): start the server, or correct the port</source>
        <translation>%1 可以到达服务器所在的机器，但那里没有程序监听该端口（连接被拒绝）：请启动服务器，或更正端口</translation>
    </message>
    <message>
        <source>%1 does not know the server&apos;s name: give it as that machine knows it</source>
        <translation>%1 无法解析服务器的名称：请写成那台机器所知的名称</translation>
    </message>
    <message>
        <source>%1 cannot reach the server: %2</source>
        <translation>%1 无法到达服务器：%2</translation>
    </message>
    <message>
        <source>the tunnel carries %1 servers at most, and %2 is none of them</source>
        <translation>隧道最多支持 %1 台服务器，而 %2 不在其中</translation>
    </message>
    <message>
        <source>there is no program ssh on this machine: install OpenSSH&apos;s client, or connect without a tunnel</source>
        <translation>这台机器上没有程序 ssh：请安装 OpenSSH 客户端，或不经隧道连接</translation>
    </message>
    <message>
        <source>ssh cannot be started (%1): %2. Install OpenSSH&apos;s client, or connect without a tunnel</source>
        <translation>无法启动 ssh（%1）：%2。请安装 OpenSSH 客户端，或不经隧道连接</translation>
    </message>
    <message>
        <source>port of the ceiling</source>
        <translation>上限测试的端口</translation>
    </message>
    <message>
        <source>The server does not carry out the requests that prepare the load</source>
        <translation>服务器没有执行用于准备负载的请求</translation>
    </message>
    <message>
        <source>The keys below %1 cannot be written: %2</source>
        <translation>无法写入 %1 下的键：%2</translation>
    </message>
    <message>
        <source>The servers do not give a session each</source>
        <translation>服务器没有为每个连接提供会话</translation>
    </message>
    <message>
        <source>Answers are missing</source>
        <translation>缺少响应</translation>
    </message>
    <message>
        <source>%1 cannot be created: %2</source>
        <translation>无法创建 %1：%2</translation>
    </message>
    <message>
        <source>Of %1 requests only %2 were answered</source>
        <translation>%1 个请求中只有 %2 个得到响应</translation>
    </message>
    <message>
        <source>The server gives no more sessions</source>
        <translation>服务器不再提供会话</translation>
    </message>
    <message>
        <source>The server does not list the znodes</source>
        <translation>服务器没有列出节点</translation>
    </message>
    <message>
        <source>The server does not answer</source>
        <translation>服务器没有响应</translation>
    </message>
    <message>
        <source>gives no session</source>
        <translation>没有提供会话</translation>
    </message>
    <message>
        <source>answers out of order</source>
        <translation>响应的次序有误</translation>
    </message>
    <message>
        <source>%1 within %2 s</source>
        <translation>在 %2 秒内%1</translation>
    </message>
    <message>
        <source>AdminServer&apos;s port</source>
        <translation>AdminServer 的端口</translation>
    </message>
    <message>
        <source>port of the Prometheus metrics</source>
        <translation>Prometheus 指标的端口</translation>
    </message>
    <message>
        <source>%1 The server runs without it.</source>
        <translation>%1 服务器在没有它的情况下运行。</translation>
    </message>
    <message>
        <source>The %1 is %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The link to the process that hosts this ensemble was lost meanwhile, and is made anew. Look whether this was carried out.</source>
        <translation>与运行此集群的进程的连接曾经中断，现已重新建立。请确认该操作是否已执行。</translation>
    </message>
    <message>
        <source>The process that hosts this ensemble has ended. Open the ensemble again to host it here.</source>
        <translation>运行此集群的进程已结束。请重新打开集群，改在这里运行。</translation>
    </message>
    <message>
        <source>the control port closed the connection: the token of ensemble.json is not accepted</source>
        <translation>控制端口关闭了连接：ensemble.json 中的令牌不被接受</translation>
    </message>
    <message>
        <source>it does not answer</source>
        <translation>它没有响应</translation>
    </message>
    <message>
        <source>client %1 sent a frame of more than %2 bytes; closed</source>
        <translation>客户端 %1 发来超过 %2 字节的帧；已关闭</translation>
    </message>
    <message>
        <source>client %1 gets no TLS connection: %2</source>
        <translation>客户端 %1 未能建立 TLS 连接：%2</translation>
    </message>
    <message>
        <source>client %1 does not read its answers; closed</source>
        <translation>客户端 %1 不读取响应；已关闭</translation>
    </message>
    <message>
        <source>control port</source>
        <translation>控制端口</translation>
    </message>
    <message>
        <source>This verb is not known here: the programs are of different versions.</source>
        <translation>无法识别该指令：两个程序的版本不同。</translation>
    </message>
    <message>
        <source>The ensemble is hosted by a window, which stays open: its servers can be stopped, and closing the window ends it.</source>
        <translation>此集群由一个仍打开着的窗口运行：可以停止它的服务器，关闭该窗口则会结束它。</translation>
    </message>
    <message>
        <source>This request is not known here: the programs are of different versions.</source>
        <translation>无法识别该请求：两个程序的版本不同。</translation>
    </message>
    <message>
        <source>an event of kind %1</source>
        <translation>类型为 %1 的事件</translation>
    </message>
    <message>
        <source>the ports of a server</source>
        <translation>服务器的端口</translation>
    </message>
    <message>
        <source>the status of a server</source>
        <translation>服务器的状态</translation>
    </message>
    <message>
        <source>a frame of %1 bytes</source>
        <translation>%1 字节的帧</translation>
    </message>
    <message>
        <source>server %1: %2</source>
        <translation>服务器 %1：%2</translation>
    </message>
    <message>
        <source>election port: too many connections that do not say who they are; closed %1</source>
        <translation>选举端口：未表明身份的连接过多；已关闭 %1</translation>
    </message>
    <message>
        <source>it did not say who it is in time</source>
        <translation>它没有及时表明身份</translation>
    </message>
    <message>
        <source>election port: closed %1: %2</source>
        <translation>选举端口：已关闭 %1：%2</translation>
    </message>
    <message>
        <source>it says that it is server %1, which we are</source>
        <translation>它自称是服务器 %1，而那是本机</translation>
    </message>
    <message>
        <source>there are too many servers already</source>
        <translation>服务器已经太多</translation>
    </message>
    <message>
        <source>server %1 has connected anew</source>
        <translation>服务器 %1 已重新连接</translation>
    </message>
    <message>
        <source>a message of %1 bytes</source>
        <translation>%1 字节的消息</translation>
    </message>
    <message>
        <source>election port: server %1 sent %2; closed</source>
        <translation>选举端口：服务器 %1 发来 %2；已关闭</translation>
    </message>
    <message>
        <source>%1
%2</source>
        <translation>%1
%2</translation>
    </message>
    <message>
        <source>client port of server %1</source>
        <translation>服务器 %1 的客户端端口</translation>
    </message>
    <message>
        <source>The ensemble is being closed.</source>
        <translation>集群正在关闭。</translation>
    </message>
    <message>
        <source>Server %1 is paused. Resume or stop it first.</source>
        <translation>服务器 %1 已暂停。请先恢复或停止它。</translation>
    </message>
    <message>
        <source>The servers that run are no quorum, so nobody can say what the ensemble holds. Start more of them first.</source>
        <translation>正在运行的服务器不足法定人数，因此无法确定集群中的内容。请先启动更多服务器。</translation>
    </message>
    <message>
        <source>The servers that would be left and run are no quorum. Start more of them first.</source>
        <translation>剩下且在运行的服务器不足法定人数。请先启动更多服务器。</translation>
    </message>
    <message>
        <source>the server was killed</source>
        <translation>服务器已被强制终止</translation>
    </message>
    <message>
        <source>syncing %1 took %2 ms, which every write waits for; see the disk (fsync.warningthresholdms)</source>
        <translation>同步 %1 用了 %2 ms，每次写入都要等待它；请检查磁盘 (fsync.warningthresholdms)</translation>
    </message>
    <message>
        <source>a fault of the server&apos;s own: %1</source>
        <translation>服务器自身的错误：%1</translation>
    </message>
    <message>
        <source>the server gave up; its log says why</source>
        <translation>服务器已放弃；原因见它的日志</translation>
    </message>
    <message>
        <source>the disk failed: %1</source>
        <translation>磁盘故障：%1</translation>
    </message>
    <message>
        <source>Server %1 runs already.</source>
        <translation>服务器 %1 已在运行。</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>已强制终止</translation>
    </message>
    <message>
        <source>Server %1 does not run.</source>
        <translation>服务器 %1 没有运行。</translation>
    </message>
    <message>
        <source>Server %1 is not paused.</source>
        <translation>服务器 %1 没有暂停。</translation>
    </message>
    <message>
        <source>resumed</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>there is no ensemble.json</source>
        <translation>没有 ensemble.json</translation>
    </message>
    <message>
        <source>Another process hosts the ensemble in %1 and cannot be reached (%2). End that process, or choose another directory.</source>
        <translation>%1 中的集群由另一个进程运行，但无法连接到该进程（%2）。请结束该进程，或选择其他目录。</translation>
    </message>
    <message>
        <source>A lab that keeps nothing has no directory of its own. Leave out %1, or keep the data.</source>
        <translation>不保留数据的实验集群没有自己的目录。请去掉 %1，或保留数据。</translation>
    </message>
    <message>
        <source>Nobody hosts an ensemble in %1. Start it, or name the directory it was started in.</source>
        <translation>没有进程在运行 %1 中的集群。请启动它，或给出启动它时所用的目录。</translation>
    </message>
    <message>
        <source>Another process hosts the ensemble in %1 already. Work with it there, or end it first.</source>
        <translation>%1 中的集群已由另一个进程运行。请在那里使用它，或先结束它。</translation>
    </message>
    <message>
        <source>quorum port: too many connections; closed %1</source>
        <translation>quorum 端口：连接过多；已关闭 %1</translation>
    </message>
    <message>
        <source>server %1 is not in the configuration</source>
        <translation>服务器 %1 不在配置中</translation>
    </message>
    <message>
        <source>it does not read what we send</source>
        <translation>它不读取本机发送的内容</translation>
    </message>
    <message>
        <source>The ensemble was closed meanwhile.</source>
        <translation>集群在此期间已关闭。</translation>
    </message>
    <message>
        <source>Server %1 has its new configuration, and does not serve yet. Its log says why.</source>
        <translation>服务器 %1 已有新配置，但尚未提供服务。原因见它的日志。</translation>
    </message>
    <message>
        <source>%1. Each server needs a dataDir of its own</source>
        <translation>%1。每台服务器都需要自己的 dataDir</translation>
    </message>
    <message>
        <source>%1 of server %2</source>
        <translation>服务器 %2 的%1</translation>
    </message>
    <message>
        <source>client port</source>
        <translation>客户端端口</translation>
    </message>
    <message>
        <source>secure client port</source>
        <translation>安全客户端端口</translation>
    </message>
    <message>
        <source>Server %1 is %2, which is not this machine. Is the number in %3/myid right?</source>
        <translation>服务器 %1 的地址是 %2，而那不是这台机器。%3/myid 中的编号对吗？</translation>
    </message>
    <message>
        <source>election port</source>
        <translation>选举端口</translation>
    </message>
    <message>
        <source>quorum port</source>
        <translation>quorum 端口</translation>
    </message>
    <message>
        <source>a connection to port %1 could not be accepted: %2; trying again</source>
        <translation>无法接受端口 %1 上的连接：%2；正在重试</translation>
    </message>
    <message>
        <source>The %1 cannot be opened on %2: the port is in use by %3. Stop it or choose another port.</source>
        <translation>无法在 %2 上打开%1：端口已被占用（%3）。请停止该程序，或选择其他端口。</translation>
    </message>
    <message>
        <source>another program</source>
        <translation>另一个程序</translation>
    </message>
    <message>
        <source>The %1 cannot be opened on %2: this is no address of this machine. Choose one that is.</source>
        <translation>无法在 %2 上打开%1：这不是本机的地址。请选择本机的地址。</translation>
    </message>
    <message>
        <source>The %1 cannot be opened on %2: %3. Choose an address of this machine.</source>
        <translation>无法在 %2 上打开%1：%3。请选择本机的地址。</translation>
    </message>
    <message>
        <source>this name is not known here</source>
        <translation>本机无法解析该名称</translation>
    </message>
    <message>
        <source>the name is not known: %1</source>
        <translation>名称无法解析：%1</translation>
    </message>
    <message>
        <source>cannot connect to %1: %2</source>
        <translation>无法连接到 %1：%2</translation>
    </message>
    <message>
        <source>no name server answers for %1</source>
        <translation>没有域名服务器响应对 %1 的查询</translation>
    </message>
    <message>
        <source>the name %1 is not known: %2</source>
        <translation>名称 %1 无法解析：%2</translation>
    </message>
    <message>
        <source>the other side closed the connection</source>
        <translation>对方关闭了连接</translation>
    </message>
    <message>
        <source>the other side reset the connection</source>
        <translation>对方重置了连接</translation>
    </message>
    <message>
        <source>nobody listens there (connection refused)</source>
        <translation>那里没有程序在监听（连接被拒绝）</translation>
    </message>
    <message>
        <source>the TLS handshake was not over in time</source>
        <translation>TLS 握手没有及时完成</translation>
    </message>
    <message>
        <source>closed before everything was written</source>
        <translation>全部写出之前连接已关闭</translation>
    </message>
    <message>
        <source>ssl.keyStore.location %1 holds no private key; put it there, before its certificate</source>
        <translation>ssl.keyStore.location %1 中没有私钥；请把私钥放入其中，放在证书之前</translation>
    </message>
    <message>
        <source>ssl.keyStore.location %1 holds no certificate of its private key; put it there, behind the key</source>
        <translation>ssl.keyStore.location %1 中没有与私钥对应的证书；请把证书放入其中，放在私钥之后</translation>
    </message>
    <message>
        <source>the key of the certificate in ssl.keyStore.location %1 is too short: make a new one with an RSA key of 2048 bits or more</source>
        <translation>ssl.keyStore.location %1 中证书的密钥太短：请用 2048 位或以上的 RSA 密钥重新生成</translation>
    </message>
    <message>
        <source>ssl.keyStore.location %1 cannot be used: %2</source>
        <translation>无法使用 ssl.keyStore.location %1：%2</translation>
    </message>
    <message>
        <source>ssl.trustStore.location %1 holds no certificates</source>
        <translation>ssl.trustStore.location %1 中没有证书</translation>
    </message>
    <message>
        <source>ssl.ciphersuites: %1 is not known; openssl ciphers -stdname lists those that are</source>
        <translation>ssl.ciphersuites：无法识别 %1；openssl ciphers -stdname 可列出可用的套件</translation>
    </message>
    <message>
        <source>ssl.ciphersuites cannot be used: %1</source>
        <translation>无法使用 ssl.ciphersuites：%1</translation>
    </message>
    <message>
        <source>ssl.ciphersuites and ssl.enabledProtocols leave nothing to speak: suites of TLSv1.3 are those named TLS_AES_... and TLS_CHACHA20_..., all others are of TLSv1.2</source>
        <translation>按 ssl.ciphersuites 和 ssl.enabledProtocols 的设置，没有可用的组合：TLSv1.3 的套件名为 TLS_AES_... 和 TLS_CHACHA20_...，其余都属于 TLSv1.2</translation>
    </message>
    <message>
        <source>OpenSSL gives no context: %1</source>
        <translation>OpenSSL 未能提供上下文：%1</translation>
    </message>
    <message>
        <source>the key store and the trust store have changed and were read again</source>
        <translation>密钥库和信任库已更改，并已重新读取</translation>
    </message>
    <message>
        <source>%1; what was read before counts on</source>
        <translation>%1；继续使用之前读取的内容</translation>
    </message>
    <message>
        <source>%1 holds no certificate</source>
        <translation>%1 中没有证书</translation>
    </message>
    <message>
        <source>the server&apos;s certificate (%1)</source>
        <translation>服务器的证书（%1）</translation>
    </message>
    <message>
        <source>the client&apos;s certificate (%1)</source>
        <translation>客户端的证书（%1）</translation>
    </message>
    <message>
        <source>%1 has expired: it, or one that it rests on, must be renewed</source>
        <translation>%1已过期：它本身或它所依赖的某个证书必须更新</translation>
    </message>
    <message>
        <source>%1 is not valid yet: are the clocks of both machines right?</source>
        <translation>%1尚未生效：两台机器的时钟都准确吗？</translation>
    </message>
    <message>
        <source>%1 is not made out to %2; connect by a name that stands in it, or see to it that %2 does (ssl.hostnameVerification=false accepts any)</source>
        <translation>%1不是颁发给 %2 的；请用证书中的名称连接，或让证书包含 %2（ssl.hostnameVerification=false 则接受任何名称）</translation>
    </message>
    <message>
        <source>%1 was not made by an authority that this system trusts; name yours with ssl.trustStore.location (%2)</source>
        <translation>%1不是由此系统信任的机构颁发的；请用 ssl.trustStore.location 指定您的颁发机构（%2）</translation>
    </message>
    <message>
        <source>%1 was not made by an authority that ssl.trustStore.location %2 holds (%3)</source>
        <translation>%1不是由 ssl.trustStore.location %2 中的机构颁发的（%3）</translation>
    </message>
    <message>
        <source>%1 is not accepted: %2</source>
        <translation>%1不被接受：%2</translation>
    </message>
    <message>
        <source>the other side does not accept our certificate: it does not trust the authority that made it (%1)</source>
        <translation>对方不接受我方证书：它不信任颁发该证书的机构（%1）</translation>
    </message>
    <message>
        <source>the other side does not accept our certificate: it has expired</source>
        <translation>对方不接受我方证书：证书已过期</translation>
    </message>
    <message>
        <source>the other side does not accept our certificate (%1)</source>
        <translation>对方不接受我方证书（%1）</translation>
    </message>
    <message>
        <source>the other side asks for a certificate of ours; give one with ssl.keyStore.location</source>
        <translation>对方要求我方提供证书；请用 ssl.keyStore.location 指定</translation>
    </message>
    <message>
        <source>the other side finds no protocol and cipher that both have, or asks for a certificate of ours (ssl.keyStore.location)</source>
        <translation>对方找不到双方都支持的协议和加密套件，或者它要求我方提供证书 (ssl.keyStore.location)</translation>
    </message>
    <message>
        <source>the other side finds no protocol and cipher that both have</source>
        <translation>对方找不到双方都支持的协议和加密套件</translation>
    </message>
    <message>
        <source>the other side speaks none of our protocols; compare ssl.enabledProtocols</source>
        <translation>对方不支持我方的任何协议；请比较 ssl.enabledProtocols</translation>
    </message>
    <message>
        <source>the other side ends it: %1</source>
        <translation>对方结束了连接：%1</translation>
    </message>
    <message>
        <source>the other side closed the connection within the TLS handshake; does it speak TLS on this port, and does it ask for a certificate of ours?</source>
        <translation>对方在 TLS 握手期间关闭了连接；此端口使用 TLS 吗？它是否要求我方提供证书？</translation>
    </message>
    <message>
        <source>the other side does not speak TLS</source>
        <translation>对方不使用 TLS</translation>
    </message>
    <message>
        <source>no cipher that both sides have; compare ssl.ciphersuites</source>
        <translation>没有双方都支持的加密套件；请比较 ssl.ciphersuites</translation>
    </message>
    <message>
        <source>the client shows no certificate, and ssl.clientAuth=need asks for one</source>
        <translation>客户端没有出示证书，而 ssl.clientAuth=need 要求出示</translation>
    </message>
    <message>
        <source>TLS failed: %1</source>
        <translation>TLS 失败：%1</translation>
    </message>
    <message>
        <source>no reason is given</source>
        <translation>未给出原因</translation>
    </message>
    <message>
        <source>%1.location %2 %3</source>
        <translation>%1.location %2 %3</translation>
    </message>
    <message>
        <source>holds a private key that cannot be read (%1); where it is encrypted give %2.password or %2.passwordPath</source>
        <translation>中有一个无法读取的私钥（%1）；如果它已加密，请给出 %2.password 或 %2.passwordPath</translation>
    </message>
    <message>
        <source>is neither a PEM nor a PKCS12 file</source>
        <translation>既不是 PEM 文件，也不是 PKCS12 文件</translation>
    </message>
    <message>
        <source>does not open with this password; correct %1.password or %1.passwordPath</source>
        <translation>无法用此密码打开；请更正 %1.password 或 %1.passwordPath</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>无法读取：%1</translation>
    </message>
    <message>
        <source>is a JKS file, a format of Java&apos;s own that is not read here; convert it with keytool -importkeystore -srckeystore %1 -destkeystore %1.p12 -deststoretype PKCS12, and name %1.p12</source>
        <translation>是 JKS 文件，这是 Java 自己的格式，这里不读取；请用 keytool -importkeystore -srckeystore %1 -destkeystore %1.p12 -deststoretype PKCS12 转换，并指定 %1.p12</translation>
    </message>
    <message>
        <source>this program opens no tunnels: connect directly, or with the console</source>
        <translation>此程序不支持隧道：请直接连接，或使用图形控制台</translation>
    </message>
    <message>
        <source>cannot %1 %2: there is no such file</source>
        <translation>无法%1 %2：没有这个文件</translation>
    </message>
    <message>
        <source>cannot create %1: there is no such directory</source>
        <translation>无法创建 %1：没有这个目录</translation>
    </message>
    <message>
        <source>%1 is in use by another server of this process</source>
        <translation>%1 正被本进程中的另一台服务器使用</translation>
    </message>
    <message>
        <source>this server has stopped</source>
        <translation>此服务器已停止</translation>
    </message>
    <message>
        <source>too many TLS handshakes at once, netty.server.outstandingHandshake.limit is %1</source>
        <translation>同时进行的 TLS 握手过多，netty.server.outstandingHandshake.limit 是 %1</translation>
    </message>
    <message>
        <source>too many connections, maxCnxns is %1</source>
        <translation>连接过多，maxCnxns 是 %1</translation>
    </message>
    <message>
        <source>too many connections from this address, maxClientCnxns is %1</source>
        <translation>来自此地址的连接过多，maxClientCnxns 是 %1</translation>
    </message>
    <message>
        <source>it has not opened a session in time</source>
        <translation>它没有及时建立会话</translation>
    </message>
    <message>
        <source>client %1 is disconnected: %2</source>
        <translation>客户端 %1 已断开：%2</translation>
    </message>
    <message>
        <source>a frame claims %1 bytes, jute.maxbuffer is %2%3</source>
        <translation>帧的长度写着 %1 字节，而 jute.maxbuffer 是 %2%3</translation>
    </message>
    <message>
        <source>a request of %1 bytes is too much now: large ones hold %2 bytes, largeRequestMaxBytes is %3%4</source>
        <translation>现在无法接受 %1 字节的请求：大请求已占用 %2 字节，largeRequestMaxBytes 是 %3%4</translation>
    </message>
    <message>
        <source>its first message is no ConnectRequest: %1</source>
        <translation>它的第一条消息不是 ConnectRequest：%1</translation>
    </message>
    <message>
        <source>this server is not serving requests now</source>
        <translation>此服务器目前不处理请求</translation>
    </message>
    <message>
        <source>too many sessions are opened in a short time, connection_throttle_tokens is %1</source>
        <translation>短时间内建立的会话过多，connection_throttle_tokens 是 %1</translation>
    </message>
    <message>
        <source>it wants to write, and without a quorum only those who read are served</source>
        <translation>它要写入，而不足法定人数时只为只读客户端服务</translation>
    </message>
    <message>
        <source>it has seen %1 and this server is only at %2: it must try another server</source>
        <translation>它已见过 %1，而此服务器只到 %2：它必须尝试其他服务器</translation>
    </message>
    <message>
        <source>its session belongs to the whole ensemble, which cannot be asked now</source>
        <translation>它的会话属于整个集群，而现在无法询问集群</translation>
    </message>
    <message>
        <source>wrong password for session %1 from %2</source>
        <translation>来自 %2 的会话 %1 密码错误</translation>
    </message>
    <message>
        <source>its session has expired</source>
        <translation>它的会话已过期</translation>
    </message>
    <message>
        <source>authentication failed, scheme &quot;%1&quot;</source>
        <translation>认证失败，scheme 为“%1”</translation>
    </message>
    <message>
        <source>a SASL request without a token</source>
        <translation>SASL 请求缺少令牌</translation>
    </message>
    <message>
        <source>it does not read its answers</source>
        <translation>它不读取响应</translation>
    </message>
    <message>
        <source>its request has waited for longer than its session&apos;s timeout</source>
        <translation>它的请求等待的时间超过了会话超时</translation>
    </message>
    <message>
        <source>a request without a header</source>
        <translation>请求缺少头部</translation>
    </message>
    <message>
        <source>its session has moved to another server</source>
        <translation>它的会话已转移到另一台服务器</translation>
    </message>
    <message>
        <source>an unknown operation, %1</source>
        <translation>未知的操作，%1</translation>
    </message>
    <message>
        <source>old files could not be removed: %1</source>
        <translation>无法移除旧文件：%1</translation>
    </message>
    <message>
        <source>the quota of %1 is exceeded: %2 %3, the hard limit is %4</source>
        <translation>%1 的配额已超出：%2 %3，硬限制是 %4</translation>
    </message>
    <message>
        <source>the quota of %1 is exceeded: %2 %3, the soft limit is %4</source>
        <translation>%1 的配额已超出：%2 %3，软限制是 %4</translation>
    </message>
    <message>
        <source>znodes</source>
        <translation>个节点</translation>
    </message>
    <message>
        <source>%1: the tree at %2 has another digest than the snapshot says</source>
        <translation>%1：位于 %2 的树与快照记录的摘要不同</translation>
    </message>
    <message>
        <source>transaction %1 in the log: %2</source>
        <translation>日志中的事务 %1：%2</translation>
    </message>
    <message>
        <source>the last logged transaction, %1, is newer than the current epoch, %2: a crash came between them, and the current epoch is now %3</source>
        <translation>最后记录的事务 %1 比当前纪元 %2 更新：两者之间发生过崩溃，当前纪元现为 %3</translation>
    </message>
    <message>
        <source>the current epoch, %1, is older than the last logged transaction, %2: the file currentEpoch does not belong to this log</source>
        <translation>当前纪元 %1 早于最后记录的事务 %2：文件 currentEpoch 不属于此日志</translation>
    </message>
    <message>
        <source>the accepted epoch, %1, is less than the current epoch, %2: the epoch files do not belong together</source>
        <translation>已接受的纪元 %1 小于当前纪元 %2：两个纪元文件不配套</translation>
    </message>
    <message>
        <source>there are transaction logs up to %1 but no whole snapshot that they start from: put the snapshot back, or empty the data directory so that the ensemble fills it anew; or, where this is the data of ZooKeeper 3.4, which began without one, add snapshot.trust.empty=true for one start</source>
        <translation>事务日志到 %1 为止，却没有可作为起点的完整快照：请放回快照，或清空数据目录，由集群重新填充；如果这是 ZooKeeper 3.4 的数据（它开始时没有快照），请加入 snapshot.trust.empty=true 启动一次</translation>
    </message>
    <message>
        <source>there is no data in %1, and db.autocreate is false: put the data there; or, for a new server, make the file %2/initialize and start it again</source>
        <translation>%1 中没有数据，而 db.autocreate 是 false：请把数据放到那里；如果是新服务器，请创建文件 %2/initialize 后重新启动</translation>
    </message>
    <message>
        <source>there is no data in %1, and db.autocreate is false: this server waits for a leader to fill it, and does not vote before; where the whole ensemble is new, make the file %2/initialize and start it again</source>
        <translation>%1 中没有数据，而 db.autocreate 是 false：此服务器等待 Leader 来填充数据，在此之前不投票；如果整个集群都是新的，请创建文件 %2/initialize 后重新启动</translation>
    </message>
    <message>
        <source>there was no snapshot, and the log has been trusted from its first transaction on; remove snapshot.trust.empty now</source>
        <translation>没有快照，因此从第一个事务起信任日志；现在请移除 snapshot.trust.empty</translation>
    </message>
    <message>
        <source>no leader is found: clients that only read are served from now on</source>
        <translation>找不到 Leader：从现在起只为只读客户端服务</translation>
    </message>
    <message>
        <source>a message from server %1 on the election port: %2</source>
        <translation>选举端口上来自服务器 %1 的消息：%2</translation>
    </message>
    <message>
        <source>the disk failed, so this server stops: %1</source>
        <translation>磁盘故障，因此服务器停止：%1</translation>
    </message>
    <message>
        <source>the leader&apos;s transaction %1 cannot be read</source>
        <translation>无法读取 Leader 的事务 %1</translation>
    </message>
    <message>
        <source>the epoch&apos;s last transaction number is used up: a new epoch is due</source>
        <translation>本纪元的事务编号已用完：需要新的纪元</translation>
    </message>
    <message>
        <source>%1 names no server: it has no line server.N=...</source>
        <translation>%1 中没有服务器：缺少 server.N=... 这样的行</translation>
    </message>
    <message>
        <source>-file and -members each name the whole ensemble: give one of them
%1</source>
        <translation>-file 和 -members 都会给出整个集群：请只用其中一个
%1</translation>
    </message>
    <message>
        <source>-add and -remove change some members, -file and -members name them all: not both
%1</source>
        <translation>-add 和 -remove 更改部分成员，-file 和 -members 给出全部成员：不能同时使用
%1</translation>
    </message>
    <message>
        <source>-v argument must be a configuration&apos;s version, in hexadecimal
%1</source>
        <translation>-v 的参数必须是配置的版本，以十六进制表示
%1</translation>
    </message>
    <message>
        <source>there is no such command</source>
        <translation>没有这个命令</translation>
    </message>
    <message>
        <source>the command is used like this</source>
        <translation>该命令的用法是</translation>
    </message>
    <message>
        <source>Missing argument for option: %1</source>
        <translation>选项缺少参数：%1</translation>
    </message>
    <message>
        <source>-%1 argument must be an int value</source>
        <translation>-%1 的参数必须是 int 值</translation>
    </message>
    <message>
        <source>-%1 argument must be a long value</source>
        <translation>-%1 的参数必须是 long 值</translation>
    </message>
    <message>
        <source>Unrecognized option: %1</source>
        <translation>无法识别的选项：%1</translation>
    </message>
    <message>
        <source>Command not found: %1. Since ZooKeeper 3.5 it is %2</source>
        <translation>没有命令 %1。自 ZooKeeper 3.5 起它是 %2</translation>
    </message>
    <message>
        <source>Command not found: %1. help lists the commands</source>
        <translation>没有命令 %1。help 可列出所有命令</translation>
    </message>
    <message>
        <source>Since ZooKeeper 3.5 it is %1 -w %2</source>
        <translation>自 ZooKeeper 3.5 起它是 %1 -w %2</translation>
    </message>
    <message>
        <source>Since ZooKeeper 3.5 it is %1 -v version path ...</source>
        <translation>自 ZooKeeper 3.5 起它是 %1 -v version path ...</translation>
    </message>
    <message>
        <source>Command index out of range</source>
        <translation>命令编号超出范围</translation>
    </message>
    <message>
        <source>%1 does not have the form scheme:id:perm</source>
        <translation>%1 不符合 scheme:id:perm 的形式</translation>
    </message>
    <message>
        <source>Unknown perm type: %1. There are c create, d delete, r read, w write, a admin</source>
        <translation>未知的权限类型：%1。可用的有 c 创建、d 删除、r 读取、w 写入、a 管理</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <translation>%1 不存在。</translation>
    </message>
    <message>
        <source>%1%2%3 which has a quota</source>
        <translation>%1%2%3，它已有配额</translation>
    </message>
    <message>
        <source> has a parent </source>
        <translation> 有父节点 </translation>
    </message>
    <message>
        <source> has a child </source>
        <translation> 有子节点 </translation>
    </message>
    <message>
        <source>Missing required option: [-n num soft quota, -b bytes soft quota, -N num hard quota, -B bytes hard quota]
%1</source>
        <translation>缺少必需的选项：[-n 节点数软配额，-b 字节数软配额，-N 节点数硬配额，-B 字节数硬配额]
%1</translation>
    </message>
    <message>
        <source>quota for %1 does not exist.</source>
        <translation>%1 的配额不存在。</translation>
    </message>
    <message>
        <source>Quota does not exist for %1</source>
        <translation>%1 没有配额</translation>
    </message>
    <message>
        <source>-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.</source>
        <translation>-c 不能与 -s 或 -e 同时使用。容器节点不能是临时或顺序的。</translation>
    </message>
    <message>
        <source>TTLs cannot be used with Ephemeral znodes</source>
        <translation>临时节点不能使用 TTL</translation>
    </message>
    <message>
        <source>TTLs cannot be used with Container znodes</source>
        <translation>容器节点不能使用 TTL</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not base64</source>
        <translation>“%1”不是 base64</translation>
    </message>
    <message>
        <source>-b argument must be above 0</source>
        <translation>-b 的参数必须大于 0</translation>
    </message>
    <message>
        <source>the ACLs of %1 znodes had been sent</source>
        <translation>此前已发送 %1 个节点的 ACL</translation>
    </message>
    <message>
        <source>Not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>Not connected to %1: %2</source>
        <translation>未连接到 %1：%2</translation>
    </message>
    <message>
        <source>The chroot %1 does not exist on this ensemble. Create it without the chroot: connect %2, then create %1</source>
        <translation>此集群上不存在 chroot %1。要创建它，请不带 chroot 连接：connect %2，然后 create %1</translation>
    </message>
    <message>
        <source>The chroot %1 does not exist on this ensemble. Write a chroot once, behind the last host: %2</source>
        <translation>此集群上不存在 chroot %1。chroot 只写一次，放在最后一个主机之后：%2</translation>
    </message>
    <message>
        <source>There is no command %1. help lists them</source>
        <translation>没有命令 %1。help 可列出所有命令</translation>
    </message>
    <message>
        <source>There is no mode %1: it is PERSISTENT or PERSISTENT_RECURSIVE
%2</source>
        <translation>没有模式 %1：可用的是 PERSISTENT 或 PERSISTENT_RECURSIVE
%2</translation>
    </message>
    <message>
        <source>A quote is not closed: end the word with %1</source>
        <translation>引号没有闭合：请用 %1 闭合</translation>
    </message>
    <message>
        <source>the connection was refused</source>
        <translation>连接被拒绝</translation>
    </message>
    <message>
        <source>&quot;%1&quot; %2</source>
        <translation>“%1”%2</translation>
    </message>
    <message>
        <source>has a word where a number stands</source>
        <translation>在应为数字的地方是一个词</translation>
    </message>
    <message>
        <source>makes no ensemble; write how many servers, from 1 to %1</source>
        <translation>不能构成集群；请写出服务器的数量，从 1 到 %1</translation>
    </message>
    <message>
        <source>has no servers yet; begin with a line such as servers 3</source>
        <translation>还没有服务器；请以 servers 3 这样的行开始</translation>
    </message>
    <message>
        <source>is no command</source>
        <translation>不是命令</translation>
    </message>
    <message>
        <source>names no server</source>
        <translation>没有给出服务器</translation>
    </message>
    <message>
        <source>names server %1, which there is not</source>
        <translation>给出了不存在的服务器 %1</translation>
    </message>
    <message>
        <source>needs two servers, the one that sends first</source>
        <translation>需要两台服务器，先发送的在前</translation>
    </message>
    <message>
        <source>the connection was closed</source>
        <translation>连接已关闭</translation>
    </message>
    <message>
        <source>the connection was reset</source>
        <translation>连接已重置</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1 已损坏：%2</translation>
    </message>
    <message>
        <source>it is no gzip stream, or not a whole one</source>
        <translation>它不是 gzip 流，或不完整</translation>
    </message>
    <message>
        <source>there are bytes behind its end</source>
        <translation>它的结尾之后还有字节</translation>
    </message>
    <message>
        <source>it does not begin as a snappy stream does</source>
        <translation>它的开头不是 snappy 流</translation>
    </message>
    <message>
        <source>it ends within a block</source>
        <translation>它在块中间就结束了</translation>
    </message>
    <message>
        <source>a block of it is no snappy</source>
        <translation>其中有一块不是 snappy</translation>
    </message>
    <message>
        <source>%1 cannot be read: this build has no snappy; build it with libsnappy</source>
        <translation>无法读取 %1：此版本不支持 snappy；请用 libsnappy 构建</translation>
    </message>
    <message>
        <source>the disk refused an operation</source>
        <translation>磁盘拒绝了一个操作</translation>
    </message>
    <message>
        <source>a file does not hold what was written to it</source>
        <translation>有一个文件的内容与写入的不符</translation>
    </message>
    <message>
        <source>another process uses this directory</source>
        <translation>另一个进程正在使用此目录</translation>
    </message>
    <message>
        <source>a file that should be there is not</source>
        <translation>缺少一个应有的文件</translation>
    </message>
    <message>
        <source>unknown storage error</source>
        <translation>未知的存储错误</translation>
    </message>
    <message>
        <source>restore the files from a copy; or, where this server is one of an ensemble, empty its directory, and it takes the data from the others</source>
        <translation>请从备份恢复这些文件；如果这台服务器属于某个集群，请清空它的目录，它会从其他服务器取得数据</translation>
    </message>
    <message>
        <source>; make room on the disk</source>
        <translation>；请在磁盘上腾出空间</translation>
    </message>
    <message>
        <source>; let this user read it</source>
        <translation>；请允许此用户读取它</translation>
    </message>
    <message>
        <source>; let this user write there, or choose another directory</source>
        <translation>；请允许此用户写入那里，或选择其他目录</translation>
    </message>
    <message>
        <source>; raise the limit of open files</source>
        <translation>；请提高打开文件数的上限</translation>
    </message>
    <message>
        <source>cannot %1 %2: %3%4</source>
        <translation>无法%1 %2：%3%4</translation>
    </message>
    <message>
        <source>%1 is in use by %2; stop it, or attach to it</source>
        <translation>%1 正在使用中（%2）；请停止它，或接入它</translation>
    </message>
    <message>
        <source>another process</source>
        <translation>另一个进程</translation>
    </message>
    <message>
        <source>process %1</source>
        <translation>进程 %1</translation>
    </message>
    <message>
        <source>; close the program that has it open</source>
        <translation>；请关闭占用它的程序</translation>
    </message>
    <message>
        <source>error</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>%1 is damaged at offset %2: it must hold an epoch, a number from 0 up</source>
        <translation>%1 在偏移 %2 处损坏：其中必须是纪元，即从 0 开始的数字</translation>
    </message>
    <message>
        <source>the disk crashed: %1</source>
        <translation>磁盘崩溃：%1</translation>
    </message>
    <message>
        <source>the disk failed on request: %1</source>
        <translation>磁盘按要求发生故障：%1</translation>
    </message>
    <message>
        <source>cannot open %1: there is no such file</source>
        <translation>无法打开 %1：没有这个文件</translation>
    </message>
    <message>
        <source>cannot remove %1: there is no such file</source>
        <translation>无法移除 %1：没有这个文件</translation>
    </message>
    <message>
        <source>cannot rename %1: there is no such file</source>
        <translation>无法重命名 %1：没有这个文件</translation>
    </message>
    <message>
        <source>%1 is in use by another server; stop it, or attach to it</source>
        <translation>%1 正被另一台服务器使用；请停止它，或接入它</translation>
    </message>
    <message>
        <source>it does not begin as a snapshot does</source>
        <translation>它的开头不是快照</translation>
    </message>
    <message>
        <source>%1 is damaged at offset %2: %3</source>
        <translation>%1 在偏移 %2 处损坏：%3</translation>
    </message>
    <message>
        <source>the checksum behind it is not that of the bytes before it</source>
        <translation>其后的校验和与前面的字节不符</translation>
    </message>
    <message>
        <source>%1; nothing more is written until the server starts again</source>
        <translation>%1；在服务器重新启动之前不再写入任何内容</translation>
    </message>
    <message>
        <source>snapshots cannot be compressed with snappy: this build has no snappy; write gz, or nothing</source>
        <translation>无法用 snappy 压缩快照：此版本不支持 snappy；请写 gz，或留空</translation>
    </message>
    <message>
        <source>%1 is not there, and datadir.autocreate is false: make it, or remove that line</source>
        <translation>%1 不存在，而 datadir.autocreate 是 false：请创建它，或去掉该行</translation>
    </message>
    <message>
        <source>%1 is not in %2, where %3 says that it is; move it there, or correct %3</source>
        <translation>%1 不在 %2 中，而按 %3 它应在那里；请把它移到那里，或更正 %3</translation>
    </message>
    <message>
        <source>%1; it was never acknowledged and has been cut</source>
        <translation>%1；它从未得到确认，已被截掉</translation>
    </message>
    <message>
        <source>%1 holds no transaction, a crash left it so; it has been removed</source>
        <translation>%1 中没有事务，是崩溃留下的；已将它移除</translation>
    </message>
    <message>
        <source>%1; an older snapshot is tried</source>
        <translation>%1；正在尝试更早的快照</translation>
    </message>
    <message>
        <source>%1, and no log leads as far; %2</source>
        <translation>%1，并且没有日志能到达那里；%2</translation>
    </message>
    <message>
        <source>%1; it was whole before</source>
        <translation>%1；它此前是完整的</translation>
    </message>
    <message>
        <source>%1; the next log goes on behind it</source>
        <translation>%1；下一个日志接在它之后</translation>
    </message>
    <message>
        <source>%1 holds transaction %2 behind %3; it has been passed over</source>
        <translation>%1 中的事务 %2 排在 %3 之后；已将它跳过</translation>
    </message>
    <message>
        <source>transaction %1 follows %2, those between them are missing; %3</source>
        <translation>事务 %1 紧接在 %2 之后，两者之间的事务缺失；%3</translation>
    </message>
    <message>
        <source>in %1 %2</source>
        <translation>在 %1 中%2</translation>
    </message>
    <message>
        <source>%1 at offset %2: %3</source>
        <translation>%1，偏移 %2：%3</translation>
    </message>
    <message>
        <source>%1.tmp holds the epoch of the last transaction; it has been taken</source>
        <translation>%1.tmp 中是最后一个事务的纪元；已采用它</translation>
    </message>
    <message>
        <source>transaction %1 cannot be logged behind %2</source>
        <translation>事务 %1 不能记录在 %2 之后</translation>
    </message>
    <message>
        <source>cannot go back to transaction %1: %2 has no such transaction, or no snapshot as old; %3</source>
        <translation>无法回到事务 %1：%2 中没有该事务，或没有那么早的快照；%3</translation>
    </message>
    <message>
        <source>no snapshot is being written</source>
        <translation>没有正在写入的快照</translation>
    </message>
    <message>
        <source>%1 ends in a record that was not written to its end, at offset %2</source>
        <translation>%1 的最后一条记录没有写完，位于偏移 %2</translation>
    </message>
    <message>
        <source>%1 is damaged at offset %2: %3; %4</source>
        <translation>%1 在偏移 %2 处损坏：%3；%4</translation>
    </message>
    <message>
        <source>%1 became shorter while it was read</source>
        <translation>%1 在读取期间变短了</translation>
    </message>
    <message>
        <source>it does not begin as a transaction log does</source>
        <translation>它的开头不是事务日志</translation>
    </message>
    <message>
        <source>the checksum of the record there is wrong</source>
        <translation>那里的记录校验和有误</translation>
    </message>
    <message>
        <source>no whole record begins there, but one does at offset %1</source>
        <translation>那里没有完整的记录，但在偏移 %1 处有一条</translation>
    </message>
    <message>
        <source>%1 exists already; a new log must not replace it</source>
        <translation>%1 已存在；新日志不能取代它</translation>
    </message>
    <message>
        <source>leader %1, zxid %2, epoch %3, round %4</source>
        <translation>leader %1，zxid %2，纪元 %3，轮次 %4</translation>
    </message>
    <message>
        <source>started</source>
        <translation>已启动</translation>
    </message>
    <message>
        <source>%1 at %2, epoch %3</source>
        <translation>%1，位于 %2，纪元 %3</translation>
    </message>
    <message>
        <source>vote to %1: %2</source>
        <translation>发给 %1 的选票：%2</translation>
    </message>
    <message>
        <source>vote from %1 (%2): %3</source>
        <translation>来自 %1（%2）的选票：%3</translation>
    </message>
    <message>
        <source>election decided: %1</source>
        <translation>选举结束：%1</translation>
    </message>
    <message>
        <source>epoch %1 proposed</source>
        <translation>已提议纪元 %1</translation>
    </message>
    <message>
        <source>epoch %1 agreed by a quorum</source>
        <translation>法定人数已同意纪元 %1</translation>
    </message>
    <message>
        <source>synchronising server %1 by %2 to %3</source>
        <translation>正在以 %2 把服务器 %1 同步到 %3</translation>
    </message>
    <message>
        <source>server %1 is up to date at %2</source>
        <translation>服务器 %1 已同步到 %2</translation>
    </message>
    <message>
        <source>serving clients in epoch %1</source>
        <translation>在纪元 %1 中为客户端服务</translation>
    </message>
    <message>
        <source>proposed %1</source>
        <translation>已提议 %1</translation>
    </message>
    <message>
        <source>%1 acknowledged by server %2</source>
        <translation>服务器 %2 已确认 %1</translation>
    </message>
    <message>
        <source>committed %1</source>
        <translation>已提交 %1</translation>
    </message>
    <message>
        <source>session %1 opened, timeout %2 ms</source>
        <translation>会话 %1 已建立，超时 %2 ms</translation>
    </message>
    <message>
        <source>session %1 closed: by its client</source>
        <translation>会话 %1 已关闭：由它的客户端</translation>
    </message>
    <message>
        <source>session %1 closed: by expiry, or by a client of another server</source>
        <translation>会话 %1 已关闭：因过期，或由另一台服务器的客户端</translation>
    </message>
    <message>
        <source>election link to server %1 is up</source>
        <translation>与服务器 %1 的选举连接已建立</translation>
    </message>
    <message>
        <source>quorum link to server %1 is up</source>
        <translation>与服务器 %1 的 quorum 连接已建立</translation>
    </message>
    <message>
        <source>link to server %1 is down: election: %2</source>
        <translation>与服务器 %1 的连接已断开：选举：%2</translation>
    </message>
    <message>
        <source>link to server %1 is down: quorum: %2</source>
        <translation>与服务器 %1 的连接已断开：quorum：%2</translation>
    </message>
    <message>
        <source>log truncated after %1</source>
        <translation>日志已截断到 %1</translation>
    </message>
    <message>
        <source>snapshot taken at %1</source>
        <translation>已在 %1 生成快照</translation>
    </message>
    <message>
        <source>client %1 connected, session %2</source>
        <translation>客户端 %1 已连接，会话 %2</translation>
    </message>
    <message>
        <source>client %1 disconnected</source>
        <translation>客户端 %1 已断开</translation>
    </message>
    <message>
        <source>the tree&apos;s digest differs from the leader&apos;s at %1</source>
        <translation>在 %1，树的摘要与 Leader 的不同</translation>
    </message>
    <message>
        <source>a length is negative or too large</source>
        <translation>长度为负数或过大</translation>
    </message>
    <message>
        <source>a count is negative</source>
        <translation>数量为负数</translation>
    </message>
    <message>
        <source>an ACL has the number %1</source>
        <translation>有一个 ACL 的编号是 %1</translation>
    </message>
    <message>
        <source>the root or /zookeeper is missing</source>
        <translation>缺少根节点或 /zookeeper</translation>
    </message>
    <message>
        <source>a znode is cut short</source>
        <translation>有一个节点不完整</translation>
    </message>
    <message>
        <source>the znode %1 names the ACL %2</source>
        <translation>节点 %1 引用了 ACL %2</translation>
    </message>
    <message>
        <source>the znode %1 stands there twice</source>
        <translation>节点 %1 出现了两次</translation>
    </message>
    <message>
        <source>the znode %1 comes before its parent</source>
        <translation>节点 %1 出现在它的父节点之前</translation>
    </message>
    <message>
        <source>A path has at least one character.</source>
        <translation>路径至少有一个字符。</translation>
    </message>
    <message>
        <source>A path begins with /.</source>
        <translation>路径以 / 开头。</translation>
    </message>
    <message>
        <source>A path other than / does not end with /.</source>
        <translation>除 / 之外，路径不以 / 结尾。</translation>
    </message>
    <message>
        <source> at byte %1.</source>
        <translation>第 %1 字节处。</translation>
    </message>
    <message>
        <source>An empty node name stands%1</source>
        <translation>空的节点名称位于%1</translation>
    </message>
    <message>
        <source>The relative name %1 stands%2</source>
        <translation>相对名称 %1 位于%2</translation>
    </message>
    <message>
        <source>A character that no path may have stands at byte %1.</source>
        <translation>第 %1 字节处有路径不允许的字符。</translation>
    </message>
    <message>
        <source>refused a connection on the quorum port: %1</source>
        <translation>在 quorum 端口上拒绝了一个连接：%1</translation>
    </message>
    <message>
        <source>the leader steps down</source>
        <translation>Leader 卸任</translation>
    </message>
    <message>
        <source>an unexpected %1 packet (type %2)</source>
        <translation>意外的 %1 数据包（类型 %2）</translation>
    </message>
    <message>
        <source>it has been silent for too long</source>
        <translation>它太久没有发来消息</translation>
    </message>
    <message>
        <source>it has not acknowledged %1 in time</source>
        <translation>它没有及时确认 %1</translation>
    </message>
    <message>
        <source>announce itself</source>
        <translation>表明身份</translation>
    </message>
    <message>
        <source>accept the new epoch</source>
        <translation>接受新纪元</translation>
    </message>
    <message>
        <source>synchronise</source>
        <translation>完成同步</translation>
    </message>
    <message>
        <source>no quorum of servers came to %1 within initLimit</source>
        <translation>在 initLimit 之内，%1的服务器不足法定人数</translation>
    </message>
    <message>
        <source>no quorum of servers was heard from within syncLimit</source>
        <translation>在 syncLimit 之内，发来消息的服务器不足法定人数</translation>
    </message>
    <message>
        <source>it acknowledged %1, which was never proposed; the last one is %2</source>
        <translation>它确认了从未提议过的 %1；最后一个是 %2</translation>
    </message>
    <message>
        <source>it announced itself without its id</source>
        <translation>它表明身份时没有给出 id</translation>
    </message>
    <message>
        <source>it announced itself with our own id, %1</source>
        <translation>它自称的 id %1 与本机相同</translation>
    </message>
    <message>
        <source>server %1 has configuration %2, which is newer than ours, %3</source>
        <translation>服务器 %1 的配置 %2 比本机的 %3 更新</translation>
    </message>
    <message>
        <source>a newer connection of the same server replaces it</source>
        <translation>同一服务器的新连接取代了它</translation>
    </message>
    <message>
        <source>its ACKEPOCH does not say its epoch</source>
        <translation>它的 ACKEPOCH 没有给出纪元</translation>
    </message>
    <message>
        <source>server %1 is ahead of us: epoch %2, %3</source>
        <translation>服务器 %1 比本机更新：纪元 %2，%3</translation>
    </message>
    <message>
        <source>it acknowledged NEWLEADER before it was sent</source>
        <translation>它在 NEWLEADER 发出之前就确认了它</translation>
    </message>
    <message>
        <source>the leader&apos;s stream is damaged: %1</source>
        <translation>Leader 的数据流已损坏：%1</translation>
    </message>
    <message>
        <source>the leader spoke before we announced ourselves</source>
        <translation>Leader 在本机表明身份之前就发来消息</translation>
    </message>
    <message>
        <source>the leader sent an unexpected %1 packet (type %2)</source>
        <translation>Leader 发来意外的 %1 数据包（类型 %2）</translation>
    </message>
    <message>
        <source>the leader&apos;s proposal %1 does not hold the transaction of that zxid</source>
        <translation>Leader 的提议 %1 中不是该 zxid 的事务</translation>
    </message>
    <message>
        <source>the leader proposed %1 where our log ends with %2</source>
        <translation>Leader 提议了 %1，而本机的日志结束于 %2</translation>
    </message>
    <message>
        <source>the leader committed %1 where %2</source>
        <translation>Leader 提交了 %1，而此时%2</translation>
    </message>
    <message>
        <source>nothing is pending</source>
        <translation>没有待处理的提议</translation>
    </message>
    <message>
        <source>%1 is due</source>
        <translation>应为 %1</translation>
    </message>
    <message>
        <source>the connection to leader %1 ended: %2</source>
        <translation>与 Leader %1 的连接已结束：%2</translation>
    </message>
    <message>
        <source>leader %1 has been silent for too long</source>
        <translation>Leader %1 太久没有发来消息</translation>
    </message>
    <message>
        <source>the leader answered with a %1 packet where LEADERINFO was due</source>
        <translation>Leader 以 %1 数据包响应，而此处应为 LEADERINFO</translation>
    </message>
    <message>
        <source>the leader offers epoch %1, but we have accepted %2</source>
        <translation>Leader 提出纪元 %1，但本机已接受 %2</translation>
    </message>
    <message>
        <source>the leader sent a %1 packet where DIFF, TRUNC or SNAP was due</source>
        <translation>Leader 发来 %1 数据包，而此处应为 DIFF、TRUNC 或 SNAP</translation>
    </message>
    <message>
        <source>the leader of epoch %1 wants to bring us to %2, which lies beyond its epoch</source>
        <translation>纪元 %1 的 Leader 要把本机同步到 %2，而那超出了它的纪元</translation>
    </message>
    <message>
        <source>the leader asks to truncate the log to %1, but it ends with %2</source>
        <translation>Leader 要求把日志截断到 %1，但日志结束于 %2</translation>
    </message>
    <message>
        <source>the leader&apos;s snapshot cannot be read: %1</source>
        <translation>无法读取 Leader 的快照：%1</translation>
    </message>
    <message>
        <source>the leader&apos;s snapshot does not end as a snapshot does</source>
        <translation>Leader 的快照没有按应有的形式结束</translation>
    </message>
    <message>
        <source>our own log could not be brought to %1: %2</source>
        <translation>无法把本机的日志调整到 %1：%2</translation>
    </message>
    <message>
        <source>the leader declared itself at %1 where epoch %2 was agreed</source>
        <translation>Leader 宣布自己处于 %1，而约定的是纪元 %2</translation>
    </message>
    <message>
        <source>Connection refused</source>
        <translation>连接被拒绝</translation>
    </message>
    <message>
        <source>Connection reset by peer</source>
        <translation>连接被对方重置</translation>
    </message>
    <message>
        <source>Connection timed out</source>
        <translation>连接超时</translation>
    </message>
    <message>
        <source>No route to host</source>
        <translation>没有到主机的路由</translation>
    </message>
    <message>
        <source>Network is unreachable</source>
        <translation>网络不可达</translation>
    </message>
    <message>
        <source>Address already in use</source>
        <translation>地址已被占用</translation>
    </message>
    <message>
        <source>Permission denied</source>
        <translation>权限不足</translation>
    </message>
    <message>
        <source>No such file or directory</source>
        <translation>没有该文件或目录</translation>
    </message>
    <message>
        <source>Not a directory</source>
        <translation>不是目录</translation>
    </message>
    <message>
        <source>Is a directory</source>
        <translation>是一个目录</translation>
    </message>
    <message>
        <source>File exists</source>
        <translation>文件已存在</translation>
    </message>
    <message>
        <source>No space left on device</source>
        <translation>设备上没有剩余空间</translation>
    </message>
    <message>
        <source>Read-only file system</source>
        <translation>文件系统只读</translation>
    </message>
    <message>
        <source>Too many open files</source>
        <translation>打开的文件过多</translation>
    </message>
    <message>
        <source>Input/output error</source>
        <translation>输入/输出错误</translation>
    </message>
    <message>
        <source>renamed</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>cloned</source>
        <translation>克隆</translation>
    </message>
    <message>
        <source>wiped</source>
        <translation>清空</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>rename</source>
        <translation>重命名</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>truncate</source>
        <translation>截断</translation>
    </message>
    <message>
        <source>look at</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>replace</source>
        <translation>替换</translation>
    </message>
    <message>
        <source>protect</source>
        <translation>保护</translation>
    </message>
    <message>
        <source>make the directory</source>
        <translation>创建目录</translation>
    </message>
    <message>
        <source>list</source>
        <translation>列出</translation>
    </message>
    <message>
        <source>sync the directory</source>
        <translation>同步目录</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>锁定</translation>
    </message>
    <message>
        <source>look at the disk of</source>
        <translation>查看磁盘空间：</translation>
    </message>
    <message>
        <source>cannot %1 %2: %3 (%4)%5</source>
        <translation>无法%1 %2：%3（%4）%5</translation>
    </message>
    <message>
        <source>This program was built without simulated ensembles.</source>
        <translation>此程序构建时未包含模拟集群。</translation>
    </message>
    <message>
        <source>There is no link from server %1 to server %2 in this ensemble. Name two of its servers.</source>
        <translation>此集群中没有从服务器 %1 到服务器 %2 的连接。请给出其中的两台服务器。</translation>
    </message>
    <message>
        <source>port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>it is cut off from this one</source>
        <translation>它与本服务器之间的连接已切断</translation>
    </message>
    <message>
        <source>A simulated ensemble keeps the servers that it began with. Make another one.</source>
        <translation>模拟集群的服务器自始至终不变。请另建一个。</translation>
    </message>
    <message>
        <source>A simulated ensemble has from 1 to %1 servers, of which at least one votes.</source>
        <translation>模拟集群有 1 到 %1 台服务器，其中至少一台参与投票。</translation>
    </message>
    <message>
        <source>The tick time must be at least 1 ms.</source>
        <translation>tick 时长至少为 1 ms。</translation>
    </message>
    <message>
        <source>%1 to server %2</source>
        <translation>%1，发给服务器 %2</translation>
    </message>
    <message>
        <source>%1 from server %2</source>
        <translation>%1，来自服务器 %2</translation>
    </message>
    <message>
        <source>holds a zero byte</source>
        <translation>含有零字节</translation>
    </message>
    <message>
        <source>has \u without four hexadecimal digits; write \\ for a backslash</source>
        <translation>中的 \u 后面没有四位十六进制数字；反斜杠请写作 \\</translation>
    </message>
    <message>
        <source>the answer to a multi</source>
        <translation>multi 的响应</translation>
    </message>
    <message>
        <source>the answer to a multiRead</source>
        <translation>multiRead 的响应</translation>
    </message>
    <message>
        <source>the quorum port of server %1</source>
        <translation>服务器 %1 的 quorum 端口</translation>
    </message>
    <message>
        <source>the election port of server %1</source>
        <translation>服务器 %1 的选举端口</translation>
    </message>
    <message>
        <source>the client port of server %1</source>
        <translation>服务器 %1 的客户端端口</translation>
    </message>
    <message>
        <source>the secure client port of server %1</source>
        <translation>服务器 %1 的安全客户端端口</translation>
    </message>
    <message>
        <source>%1 (process %2)</source>
        <translation>%1，进程 %2</translation>
    </message>
    <message>
        <source> (%1 of %2)</source>
        <translation>（对 %2 的 %1）</translation>
    </message>
    <message>
        <source>the votes that made server %1 the leader have changed</source>
        <translation>选出服务器 %1 作为 Leader 的那些选票已经改变</translation>
    </message>
    <message>
        <source>Server %1 has got further than server %2, whose next zxid is taken. Advance server %1 instead, or start server %2 until it has caught up.</source>
        <translation>服务器 %1 比服务器 %2 更新，后者的下一个 zxid 已被占用。请改为推进服务器 %1，或启动服务器 %2 直到它跟上。</translation>
    </message>
    <message>
        <source>Server %1 may still write what comes next in the epoch of server %2&apos;s log. Stop server %1 first.</source>
        <translation>在服务器 %2 日志所处的纪元里，服务器 %1 仍可能写入下一个事务。请先停止服务器 %1。</translation>
    </message>
    <message>
        <source>This ensemble is only watched. Act on it where it is run.</source>
        <translation>此集群在这里只供观察。请在运行它的地方操作。</translation>
    </message>
    <message>
        <source>It runs, and does not say how it stands: srvr is not in its 4lw.commands.whitelist.</source>
        <translation>它在运行，但不透露状态：其 4lw.commands.whitelist 中没有 srvr。</translation>
    </message>
    <message>
        <source>What answers there is not ZooKeeper, or speaks otherwise: %1</source>
        <translation>应答的不是 ZooKeeper，或者使用了别的协议：%1</translation>
    </message>
    <message>
        <source>Server %1 runs. Stop it first.</source>
        <translation>服务器 %1 正在运行。请先停止它。</translation>
    </message>
    <message>
        <source>Server %1 has no data that a transaction could follow. Start it first.</source>
        <translation>服务器 %1 还没有数据，无法追加事务。请先启动它。</translation>
    </message>
    <message>
        <source>has a transaction that nobody else has</source>
        <translation>有一个别人都没有的事务</translation>
    </message>
    <message>
        <source>its disk was wiped</source>
        <translation>其磁盘已清空</translation>
    </message>
    <message>
        <source>%1 is for people at a keyboard.</source>
        <translation>%1 只用于人在键盘前操作的 Shell。</translation>
    </message>
    <message>
        <source>This is no act. Write one such as start 1, cut 1 3 or A: ls /.</source>
        <translation>这不是操作。请写成 start 1、cut 1 3 或 A: ls / 这样的形式。</translation>
    </message>
    <message>
        <source>This is no condition. Write one such as 3 is LEADING or 1 and 2 vote for 3.</source>
        <translation>这不是条件。请写成 3 is LEADING 或 1 and 2 vote for 3 这样的形式。</translation>
    </message>
    <message>
        <source>%1 is no state of a server. There are LOOKING, FOLLOWING, LEADING, OBSERVING, STOPPED, CRASHED and PAUSED.</source>
        <translation>%1 不是服务器的状态。可用的有 LOOKING、FOLLOWING、LEADING、OBSERVING、STOPPED、CRASHED 和 PAUSED。</translation>
    </message>
    <message>
        <source>There is no server %1. The lesson has the servers 1 to %2.</source>
        <translation>没有服务器 %1。这节课的服务器是 1 到 %2。</translation>
    </message>
    <message>
        <source>“%1”: %2</source>
        <translation>“%1”：%2</translation>
    </message>
    <message>
        <source>The lesson was given up.</source>
        <translation>课程已中止。</translation>
    </message>
    <message>
        <source>Within %1 s the step&apos;s conditions never held at the same time.</source>
        <translation>在 %1 秒内，这一步的条件从未同时成立。</translation>
    </message>
    <message>
        <source>After %1 s this does not hold: %2.</source>
        <translation>%1 秒后仍不成立：%2。</translation>
    </message>
    <message>
        <source>At the end this does not hold: %1.</source>
        <translation>结束时不成立：%1。</translation>
    </message>
    <message>
        <source>Step %1, “%2”: %3</source>
        <translation>第 %1 步“%2”：%3</translation>
    </message>
    <message>
        <source>A lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>A lesson needs steps.</source>
        <translation>课程需要步骤。</translation>
    </message>
    <message>
        <source>%1 is written as lines such as title: ... It has: %2.</source>
        <translation>%1要写成 title: ... 这样的行，可用的有：%2。</translation>
    </message>
    <message>
        <source>%1 has no “%2”. It has: %3.</source>
        <translation>%1没有“%2”。可用的有：%3。</translation>
    </message>
    <message>
        <source>“%1” stands there twice. Remove one of the two.</source>
        <translation>“%1”出现了两次。请删除其中一个。</translation>
    </message>
    <message>
        <source>A text in two languages</source>
        <translation>双语文字</translation>
    </message>
    <message>
        <source>“%1” is missing here.</source>
        <translation>这里缺少“%1”。</translation>
    </message>
    <message>
        <source>Write a number from %1 to %2 here.</source>
        <translation>请在这里写 %1 到 %2 之间的数。</translation>
    </message>
    <message>
        <source>Write fast or older here.</source>
        <translation>请在这里写 fast 或 older。</translation>
    </message>
    <message>
        <source>“%1”: Client %2 is connected already. Name server %3 in its first act.</source>
        <translation>“%1”：客户端 %2 已经连接。请在它的第一个操作中写明服务器 %3。</translation>
    </message>
    <message>
        <source>“%1”: Client %2 has done nothing so far. Let it begin with an act such as %2: ls /.</source>
        <translation>“%1”：客户端 %2 还没有做过任何事。请先让它执行一个操作，例如 %2: ls /。</translation>
    </message>
    <message>
        <source>A step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Write a time such as 5 s, 200 ms or 2 min here.</source>
        <translation>请在这里写 5 s、200 ms 或 2 min 这样的时间。</translation>
    </message>
    <message>
        <source>A question</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>A question has from 2 to %1 answers.</source>
        <translation>一个问题有 2 到 %1 个答案。</translation>
    </message>
    <message>
        <source>This is larger than any lesson: more than %1 bytes.</source>
        <translation>文件超过 %1 字节，比任何课程都大。</translation>
    </message>
    <message>
        <source>This is no text in UTF-8. Save the file as UTF-8.</source>
        <translation>这不是 UTF-8 文本。请把文件保存为 UTF-8。</translation>
    </message>
    <message>
        <source>This is not YAML: %1.</source>
        <translation>这不是 YAML：%1。</translation>
    </message>
    <message>
        <source>This is not YAML: %1. Look at the colons, the quotation marks and the blanks at the beginning of this line and the next.</source>
        <translation>这不是 YAML：%1。请检查这一行和下一行的冒号、引号和行首空格。</translation>
    </message>
    <message>
        <source>This has more brackets than a lesson needs.</source>
        <translation>括号太多，课程用不到这么多。</translation>
    </message>
    <message>
        <source>A lesson cannot repeat a part of itself with &amp; and *. Write it out.</source>
        <translation>课程文件不能用 &amp; 和 * 重复引用其中的内容。请逐处写出。</translation>
    </message>
    <message>
        <source>There is no memory left to read it.</source>
        <translation>内存不足，无法读取。</translation>
    </message>
    <message>
        <source>%1 is cut short: it has %2 lines, and no last one. Copy it again from where it was whole.</source>
        <translation>%1 不完整：有 %2 行，但缺少最后一行。请从完整的原件重新复制。</translation>
    </message>
    <message>
        <source>%1 is no recording. Vivarium makes them in the classroom, and with viv ensemble record.</source>
        <translation>%1 不是录制文件。Vivarium 在课堂中，或用 viv ensemble record 制作录制文件。</translation>
    </message>
    <message>
        <source>%1 is damaged in line %2: %3. Take another copy of it.</source>
        <translation>%1 在第 %2 行损坏：%3。请换一份副本。</translation>
    </message>
    <message>
        <source>it lacks %1</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>it is no JSON object</source>
        <translation>它不是 JSON 对象</translation>
    </message>
    <message>
        <source>%1 has version %2 of its form, and this program reads version %3. Open it with a newer Vivarium.</source>
        <translation>%1 的格式版本是 %2，而本程序读取的是版本 %3。请用更新的 Vivarium 打开它。</translation>
    </message>
    <message>
        <source>a server is not whole</source>
        <translation>某台服务器的信息不完整</translation>
    </message>
    <message>
        <source>%1 lacks %2, or has another kind of value there</source>
        <translation>%1 缺少 %2，或其值的类型不对</translation>
    </message>
    <message>
        <source>%1 has more than %2 events, too many to be shown. Record a shorter time.</source>
        <translation>%1 的事件超过 %2 个，太多而无法显示。请录制较短的时间。</translation>
    </message>
    <message>
        <source>there is no event “%1”</source>
        <translation>没有名为“%1”的事件</translation>
    </message>
    <message>
        <source>The recording could not be written: %1. Choose another place.</source>
        <translation>无法写入录制文件：%1。请换一个位置。</translation>
    </message>
    <message>
        <source>%1. Take another copy of it.</source>
        <translation>%1。请换一份副本。</translation>
    </message>
    <message>
        <source>it ends before its last znode</source>
        <translation>它在最后一个节点之前就结束了</translation>
    </message>
    <message>
        <source>no log leads on from transaction %1</source>
        <translation>没有日志能从事务 %1 接续下去</translation>
    </message>
    <message>
        <source>%1, at byte %2 of the snapshot&apos;s body</source>
        <translation>%1，位于快照正文的第 %2 字节处</translation>
    </message>
    <message>
        <source>how many of the last transactions stay in memory, for servers that come back</source>
        <translation>为重新加入的服务器在内存中保留最近多少个事务</translation>
    </message>
    <message>
        <source>up to which share of a snapshot&apos;s size a server that comes back is sent what it missed, and no snapshot; 0: always, below 0: not beyond commitLogCount</source>
        <translation>重新加入的服务器所缺的事务不超过快照大小的这个比例时，只发送这些事务而不发送快照；0：总是如此，小于 0：不超过 commitLogCount 时才如此</translation>
    </message>
    <message>
        <source>what learners missed is sent piece by piece, to all at once</source>
        <translation>learner 缺少的内容会分段同时发给所有 learner</translation>
    </message>
    <message>
        <source>is no number; write one such as 0.33</source>
        <translation>不是数字；请写成 0.33 这样的数字</translation>
    </message>
    <message>
        <source>the log on the disk ends before what it lacks</source>
        <translation>磁盘上的日志没有包含它所缺的全部事务</translation>
    </message>
    <message>
        <source>the system&apos;s proxy %1 looks it up</source>
        <translation>由系统代理 %1 解析</translation>
    </message>
    <message>
        <source>the proxy does not speak SOCKS 5</source>
        <translation>代理不支持 SOCKS 5</translation>
    </message>
    <message>
        <source>the proxy wants a login</source>
        <translation>代理要求登录</translation>
    </message>
    <message>
        <source>the proxy cannot or may not reach it</source>
        <translation>代理无法访问或不允许访问它</translation>
    </message>
    <message>
        <source>cannot connect to %1 through the system&apos;s proxy %2: %3. To connect directly, add the host to the proxy&apos;s exceptions</source>
        <translation>无法通过系统代理 %2 连接到 %1：%3。如需直接连接，请把该主机加入代理的例外列表</translation>
    </message>
    <message>
        <source>%1 was not imported. %2</source>
        <translation>未导入 %1。%2</translation>
    </message>
    <message>
        <source>The file has format version %1, but this program supports version %2. Open it with a newer version of Vivarium.</source>
        <translation>该文件的格式版本是 %1，而本程序支持的是版本 %2。请用更新版本的 Vivarium 打开。</translation>
    </message>
    <message>
        <source>this path is reserved for the servers.</source>
        <translation>此路径保留给服务器使用。</translation>
    </message>
    <message>
        <source>this path appears twice.</source>
        <translation>此路径重复出现。</translation>
    </message>
    <message>
        <source>Znode %1, &quot;%2&quot;: %3</source>
        <translation>节点 %1，“%2”：%3</translation>
    </message>
    <message>
        <source>Line %1, &quot;%2&quot;: %3</source>
        <translation>第 %1 行，“%2”：%3</translation>
    </message>
    <message>
        <source>There is no znode in this file.</source>
        <translation>此文件中没有节点。</translation>
    </message>
    <message>
        <source>&quot;acl&quot; must be a list with at least one entry.</source>
        <translation>“acl”必须是至少包含一个条目的列表。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid ACL entry. Use the form scheme:id:cdrwa.</source>
        <translation>“%1”不是有效的 ACL 条目。请使用 scheme:id:cdrwa 的形式。</translation>
    </message>
    <message>
        <source>&quot;path&quot; is missing.</source>
        <translation>缺少“path”。</translation>
    </message>
    <message>
        <source>the value is not valid Base64.</source>
        <translation>值不是有效的 Base64。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid time to live in milliseconds.</source>
        <translation>“%1”不是有效的存活时间（毫秒）。</translation>
    </message>
    <message>
        <source>Line %1: invalid JSON (%2).</source>
        <translation>第 %1 行：JSON 无效（%2）。</translation>
    </message>
    <message>
        <source>This file is not a subtree exported by Vivarium: it needs a number &quot;%1&quot; and a list &quot;znodes&quot;.</source>
        <translation>此文件不是 Vivarium 导出的子树：它必须包含数字“%1”和列表“znodes”。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>expected a path that starts with a slash.</source>
        <translation>这里应为以斜杠开头的路径。</translation>
    </message>
    <message>
        <source>unknown keyword &quot;%1&quot;. Use |, base64, acl, container or ttl.</source>
        <translation>未知的关键字“%1”。请使用 |、base64、acl、container 或 ttl。</translation>
    </message>
    <message>
        <source>the value above is not valid Base64.</source>
        <translation>上面的值不是有效的 Base64。</translation>
    </message>
    <message>
        <source>The decompressed value is larger than the limit of %1 bytes.</source>
        <translation>解压后的值超过了 %1 字节的上限。</translation>
    </message>
    <message>
        <source>zlib could not be initialised.</source>
        <translation>无法初始化 zlib。</translation>
    </message>
    <message>
        <source>The compressed data is damaged or incomplete.</source>
        <translation>压缩数据已损坏或不完整。</translation>
    </message>
    <message>
        <source>The data is not a Snappy block.</source>
        <translation>数据不是 Snappy 块。</translation>
    </message>
    <message>
        <source>The data is not a Snappy block, or it is damaged.</source>
        <translation>数据不是 Snappy 块，或者已损坏。</translation>
    </message>
    <message>
        <source>The data is not a Snappy stream.</source>
        <translation>数据不是 Snappy 流。</translation>
    </message>
    <message>
        <source>This build does not support Snappy.</source>
        <translation>此版本不支持 Snappy。</translation>
    </message>
    <message>
        <source>not compressed</source>
        <translation>未压缩</translation>
    </message>
    <message>
        <source>gzip</source>
        <translation>gzip</translation>
    </message>
    <message>
        <source>zlib</source>
        <translation>zlib</translation>
    </message>
    <message>
        <source>snappy</source>
        <translation>snappy</translation>
    </message>
    <message>
        <source>snappy stream</source>
        <translation>snappy 流</translation>
    </message>
    <message>
        <source>The %1 cannot be opened on %2: the system does not allow it. %3</source>
        <translation>无法在 %2 上打开%1：系统不允许。%3</translation>
    </message>
    <message>
        <source>Choose a port of 1024 or above.</source>
        <translation>请选择 1024 或更大的端口。</translation>
    </message>
    <message>
        <source>The %1 cannot be opened on %2: unknown host name. Add it to %3, or use its IP address.</source>
        <translation>无法在 %2 上打开%1：主机名未知。请把它添加到 %3，或改用 IP 地址。</translation>
    </message>
    <message>
        <source>%1; check that System Settings &gt; Privacy &amp; Security &gt; Local Network allows this program</source>
        <translation>%1；请在“系统设置 &gt; 隐私与安全性 &gt; 本地网络”中确认已允许本程序</translation>
    </message>
    <message>
        <source>Hyper-V, WSL or Docker may have reserved the port. Choose one outside the ranges that &quot;netsh interface ipv4 show excludedportrange protocol=tcp&quot; lists.</source>
        <translation>该端口可能已被 Hyper-V、WSL 或 Docker 保留。请选择“netsh interface ipv4 show excludedportrange protocol=tcp”所列范围之外的端口。</translation>
    </message>
    <message>
        <source>%1 is a typographic quotation mark; remove it</source>
        <translation>%1 是排版用的引号，请删除</translation>
    </message>
    <message>
        <source>a full-width space</source>
        <translation>全角空格</translation>
    </message>
    <message>
        <source>a no-break space</source>
        <translation>不换行空格</translation>
    </message>
    <message>
        <source>an invisible character</source>
        <translation>不可见字符</translation>
    </message>
    <message>
        <source>the text contains %1 (%2); remove it or type a normal space</source>
        <translation>文本中含有%1（%2），请删除或改用普通空格</translation>
    </message>
    <message>
        <source>Cannot read %1: %2. Check the path and the file&apos;s permissions.</source>
        <translation>无法读取 %1：%2。请检查路径和文件权限。</translation>
    </message>
    <message>
        <source>There is not enough memory to read %1.</source>
        <translation>内存不足，无法读取 %1。</translation>
    </message>
    <message>
        <source>%1 is larger than the limit of %2. Check that it is the right file.</source>
        <translation>%1 超过了 %2 的大小上限。请确认是否选对了文件。</translation>
    </message>
    <message>
        <source>%1 is not a text file. Check that it is the right file.</source>
        <translation>%1 不是文本文件。请确认是否选对了文件。</translation>
    </message>
    <message>
        <source>it is not a URL; remove %1// and set up TLS separately if you need it</source>
        <translation>它不是 URL；请删除 %1//，如需 TLS 请另行设置</translation>
    </message>
    <message>
        <source>remove the quotation marks</source>
        <translation>请删除引号</translation>
    </message>
    <message>
        <source>separate servers with commas, and use no spaces within an address</source>
        <translation>请用逗号分隔服务器，地址中不要有空格</translation>
    </message>
    <message>
        <source>peerType=observer is ignored, because no servers are listed; this server runs standalone</source>
        <translation>没有列出任何服务器，已忽略 peerType=observer；此服务器以单机模式运行</translation>
    </message>
    <message>
        <source>%1 is ignored, because there is no server %2</source>
        <translation>没有服务器 %2，已忽略 %1</translation>
    </message>
    <message>
        <source>a key store is set, but no port uses TLS; add secureClientPort=2281</source>
        <translation>已设置密钥库，但没有端口使用 TLS；请添加 secureClientPort=2281</translation>
    </message>
    <message>
        <source>no port uses TLS</source>
        <translation>没有端口使用 TLS</translation>
    </message>
    <message>
        <source>a port already uses TLS</source>
        <translation>已有端口使用 TLS</translation>
    </message>
    <message>
        <source>the AdminServer is off</source>
        <translation>AdminServer 未开启</translation>
    </message>
    <message>
        <source>the Prometheus metrics provider is off</source>
        <translation>Prometheus 指标未开启</translation>
    </message>
    <message>
        <source>this server runs standalone</source>
        <translation>此服务器以单机模式运行</translation>
    </message>
    <message>
        <source>%1. The server does not start without the protection that was requested</source>
        <translation>%1。无法提供所要求的保护，因此服务器不启动</translation>
    </message>
    <message>
        <source>%1. The setting is ignored, because %2</source>
        <translation>%1。由于%2，已忽略此设置</translation>
    </message>
    <message>
        <source>%1 turns TLS off, which overrides %2</source>
        <translation>%1 关闭了 TLS，覆盖了 %2 的设置</translation>
    </message>
    <message>
        <source>%1: unknown key %2%3</source>
        <translation>%1：未知的配置项 %2%3</translation>
    </message>
    <message>
        <source>; write zookeeper.%1</source>
        <translation>；请写成 zookeeper.%1</translation>
    </message>
    <message>
        <source>%1. The setting is ignored</source>
        <translation>%1。已忽略此设置</translation>
    </message>
    <message>
        <source>%1: %2 is ignored; set zookeeper.ssl.trustStore.location instead</source>
        <translation>%1：已忽略 %2；请改为设置 zookeeper.ssl.trustStore.location</translation>
    </message>
    <message>
        <source>asks for SASL, which is not supported. To connect without it, set zookeeper.sasl.client=false</source>
        <translation>要求使用 SASL，但不支持 SASL。若要不使用 SASL 连接，请设置 zookeeper.sasl.client=false</translation>
    </message>
    <message>
        <source>%1: SASL is not supported, so the connection does not use it</source>
        <translation>%1：不支持 SASL，连接不会使用它</translation>
    </message>
    <message>
        <source>%1 asks for TLS, but viv does not apply the settings there; use --tls or --client-configuration</source>
        <translation>%1 要求使用 TLS，但 viv 不会应用其中的设置；请使用 --tls 或 --client-configuration</translation>
    </message>
    <message>
        <source>%1: %2 is set, but the connection is not encrypted; add zookeeper.client.secure=true</source>
        <translation>%1：已设置 %2，但连接未加密；请添加 zookeeper.client.secure=true</translation>
    </message>
    <message>
        <source>%1. No connection is made without the protection that was requested</source>
        <translation>%1。无法提供所要求的保护，因此不建立连接</translation>
    </message>
    <message>
        <source>cannot be honoured: %1</source>
        <translation>无法满足：%1</translation>
    </message>
    <message>
        <source>how often old files are removed: hours, or a number with the unit ms, s, m, h or d; 0: never</source>
        <translation>多久清理一次旧文件：小时数，或带单位 ms、s、m、h、d 的数字；0：从不</translation>
    </message>
    <message>
        <source>several addresses are not supported; using %1=%2</source>
        <translation>不支持多个地址；使用 %1=%2</translation>
    </message>
    <message>
        <source>~ and environment variables are not expanded; write the full path</source>
        <translation>~ 和环境变量不会展开；请写完整路径</translation>
    </message>
    <message>
        <source>%1: %2. Using a directory with the literal name &quot;%3&quot;</source>
        <translation>%1：%2。按字面名称使用目录“%3”</translation>
    </message>
    <message>
        <source>%1: using the existing directory whose name has the same bytes instead</source>
        <translation>%1：改用名称字节相同的现有目录</translation>
    </message>
    <message>
        <source>; TLS is enabled by secureClientPort</source>
        <translation>；启用 TLS 要设置 secureClientPort</translation>
    </message>
    <message>
        <source>; write %1%2</source>
        <translation>；请写成 %1%2</translation>
    </message>
    <message>
        <source>%1. Using the default: %2=%3</source>
        <translation>%1。使用默认值：%2=%3</translation>
    </message>
    <message>
        <source>the value of %1 is not valid UTF-8. It is read as ISO 8859-1, as Apache ZooKeeper does: %2. Save the file as UTF-8</source>
        <translation>%1 的值不是有效的 UTF-8，已按 ISO 8859-1 读取（与 Apache ZooKeeper 相同）：%2。请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1. Using -D%2=%3 instead</source>
        <translation>%1。改用 -D%2=%3</translation>
    </message>
    <message>
        <source>%1 sets %2, but viv does not apply the settings there; add the setting to %3, or remove it</source>
        <translation>%1 设置了 %2，但 viv 不会应用其中的设置；请将该设置写入 %3，或将其删除</translation>
    </message>
    <message>
        <source>SASL is not supported, and ignoring this setting would admit unauthenticated connections</source>
        <translation>不支持 SASL，忽略此设置会放行未经认证的连接</translation>
    </message>
    <message>
        <source>the log goes to standard output, or to the file that --log-file names</source>
        <translation>日志写到标准输出，或 --log-file 指定的文件</translation>
    </message>
    <message>
        <source>SASL is not supported, so clients that use it will fail to authenticate</source>
        <translation>不支持 SASL，使用 SASL 的客户端将认证失败</translation>
    </message>
    <message>
        <source>TCP_NODELAY is always on</source>
        <translation>TCP_NODELAY 始终开启</translation>
    </message>
    <message>
        <source>only the schemes world, auth, digest, ip and x509 are supported; clients that use SASL or another scheme will fail to authenticate</source>
        <translation>只支持 world、auth、digest、ip 和 x509 方案；使用 SASL 或其他方案的客户端将认证失败</translation>
    </message>
    <message>
        <source>enforced authentication is not supported, and ignoring this setting would admit unauthenticated clients</source>
        <translation>不支持强制认证，忽略此设置会放行未经认证的客户端</translation>
    </message>
    <message>
        <source>TLS always uses OpenSSL</source>
        <translation>TLS 始终使用 OpenSSL</translation>
    </message>
    <message>
        <source>host names are never checked by reverse lookup</source>
        <translation>从不通过反向解析核对主机名</translation>
    </message>
    <message>
        <source>is not a valid interval; write a number of hours, or a number with a unit such as 30m</source>
        <translation>不是有效的时间间隔；请写小时数，或带单位的数字，例如 30m</translation>
    </message>
    <message>
        <source>obsolete protocols are not offered (%1); only TLSv1.2 and TLSv1.3 are supported</source>
        <translation>不提供已过时的协议（%1）；只支持 TLSv1.2 和 TLSv1.3</translation>
    </message>
    <message>
        <source>the path ends with a space, which becomes part of the name.</source>
        <translation>路径以空格结尾，该空格会成为名称的一部分。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1.</translation>
    </message>
    <message>
        <source>the path is not valid UTF-8. Save the file as UTF-8.</source>
        <translation>路径不是有效的 UTF-8。请将文件保存为 UTF-8。</translation>
    </message>
    <message>
        <source>unknown key &quot;%1&quot;. The keys are case-sensitive: %2.</source>
        <translation>未知的键“%1”。键名区分大小写：%2。</translation>
    </message>
    <message>
        <source>use either &quot;data&quot; or &quot;dataBase64&quot;, not both.</source>
        <translation>&quot;data&quot; 和 &quot;dataBase64&quot; 只能使用其中一个。</translation>
    </message>
    <message>
        <source>&quot;data&quot; must be a string or null. Write it as %1.</source>
        <translation>&quot;data&quot; 必须是字符串或 null。请写成 %1。</translation>
    </message>
    <message>
        <source>&quot;container&quot; must be true or false.</source>
        <translation>&quot;container&quot; 必须是 true 或 false。</translation>
    </message>
    <message>
        <source>a znode can be a container or have one time to live, not both.</source>
        <translation>节点可以是容器节点，或者有一个存活时间，但不能两者兼有。</translation>
    </message>
    <message>
        <source>the file is not valid UTF-8</source>
        <translation>文件不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>Line %1: the same key appears twice in one object. Remove one of them.</source>
        <translation>第 %1 行：同一个键在一个对象中出现了两次。请删除其中一个。</translation>
    </message>
    <message>
        <source>At the top level: %1</source>
        <translation>在顶层：%1</translation>
    </message>
    <message>
        <source>the text is not valid UTF-8. Save the file as UTF-8.</source>
        <translation>文本不是有效的 UTF-8。请将文件保存为 UTF-8。</translation>
    </message>
    <message>
        <source>this file is not a subtree exported by Vivarium. It must start with &quot;%1%2&quot;, or with { if it is JSON.</source>
        <translation>此文件不是 Vivarium 导出的子树。它必须以“%1%2”开头；如果是 JSON，则以 { 开头。</translation>
    </message>
    <message>
        <source>a znode has either | lines or base64 lines, not both.</source>
        <translation>一个节点只能使用 | 行或 base64 行中的一种。</translation>
    </message>
    <message>
        <source>Server %1 could not be started: %2</source>
        <translation>无法启动服务器 %1：%2</translation>
    </message>
    <message>
        <source>A lab of %1 servers needs about %2 open files, but the limit is %3. Use fewer servers, or raise the limit (ulimit -n).</source>
        <translation>%1 台服务器的实验集群大约需要打开 %2 个文件，但上限是 %3。请减少服务器数量，或提高上限（ulimit -n）。</translation>
    </message>
    <message>
        <source>refusing connections to port %1: the process is near its limit of %2 open files. Raise the hard limit (ulimit -Hn, or LimitNOFILE in systemd)</source>
        <translation>正在拒绝端口 %1 上的连接：进程已接近 %2 个打开文件的上限。请提高硬限制（ulimit -Hn，或 systemd 的 LimitNOFILE）</translation>
    </message>
    <message>
        <source>the next line is longer than %1 MiB</source>
        <translation>下一行的长度超过 %1 MiB</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: %2. If it belongs to a path, put the path in quotation marks</source>
        <translation>“%1”：%2。如果它属于路径，请给路径加上引号</translation>
    </message>
    <message>
        <source>%1 is not an undo file of version %2. It may be from a newer version of Vivarium.</source>
        <translation>%1 不是版本 %2 的撤销文件。它可能来自更新版本的 Vivarium。</translation>
    </message>
    <message>
        <source>expected a section name in brackets, such as [connections]</source>
        <translation>此处应为方括号中的节名，例如 [connections]</translation>
    </message>
    <message>
        <source>expected key=value</source>
        <translation>此处应为 key=value</translation>
    </message>
    <message>
        <source>a quotation mark is not closed</source>
        <translation>引号没有闭合</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, but must be a whole number</source>
        <translation>%1 的值是“%2”，但必须是整数</translation>
    </message>
    <message>
        <source>%1 is &quot;%2&quot;, but must be one of: %3</source>
        <translation>%1 的值是“%2”，但必须是以下之一：%3</translation>
    </message>
    <message>
        <source>unknown key &quot;%1&quot;</source>
        <translation>未知的键“%1”</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Vivarium (schema %2; this version supports %3).</source>
        <translation>%1 由更新版本的 Vivarium 写入（schema 为 %2；此版本支持 %3）。</translation>
    </message>
    <message>
        <source>%1, line %2: %3.</source>
        <translation>%1 第 %2 行：%3。</translation>
    </message>
    <message>
        <source>the text is not valid UTF-8; save the file as UTF-8</source>
        <translation>文本不是有效的 UTF-8；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>the keys of a connection belong in the section [connections] and start with its number, as in %1</source>
        <translation>连接的键应写在 [connections] 节中，并以连接的编号开头，例如 %1</translation>
    </message>
    <message>
        <source>%1 is set twice for one connection</source>
        <translation>同一个连接的 %1 设置了两次</translation>
    </message>
    <message>
        <source>this connection has no hosts</source>
        <translation>此连接没有 hosts</translation>
    </message>
</context>
<context>
    <name>Encoding</name>
    <message>
        <source>The text is not UTF-8.</source>
        <translation>该文本不是 UTF-8。</translation>
    </message>
    <message>
        <source>This build does not know the encoding %1.</source>
        <translation>此版本不支持编码 %1。</translation>
    </message>
    <message>
        <source>%1 has no “%2” (line %3). Take it out, or choose another encoding.</source>
        <translation>%1 中没有“%2”（第 %3 行）。请删掉它，或换一种编码。</translation>
    </message>
</context>
<context>
    <name>Failure</name>
    <message>
        <source>%1 could not be read</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>The children of %1 could not be listed</source>
        <translation>无法列出 %1 的子节点</translation>
    </message>
    <message>
        <source>%1 was not created</source>
        <translation>未创建 %1</translation>
    </message>
    <message>
        <source>%1 was not saved</source>
        <translation>未保存 %1</translation>
    </message>
    <message>
        <source>%1 was not deleted</source>
        <translation>未删除 %1</translation>
    </message>
    <message>
        <source>The ACL of %1 could not be read</source>
        <translation>无法读取 %1 的 ACL</translation>
    </message>
    <message>
        <source>the znode, or its parent, does not exist. Refresh the tree to see what is there.</source>
        <translation>该节点或其父节点不存在。请刷新树，查看现有的节点。</translation>
    </message>
    <message>
        <source>a znode of this name exists already. Choose another name.</source>
        <translation>同名节点已存在。请换一个名称。</translation>
    </message>
    <message>
        <source>it has children. Delete them first.</source>
        <translation>它还有子节点。请先删除它们。</translation>
    </message>
    <message>
        <source>its ACL does not allow it. Connect with an identity that the ACL names.</source>
        <translation>它的 ACL 不允许。请用 ACL 中列出的身份连接。</translation>
    </message>
    <message>
        <source>somebody has changed it since it was read. Read it again.</source>
        <translation>读取之后已有人修改过它。请重新读取。</translation>
    </message>
    <message>
        <source>an ephemeral znode cannot have children. Choose another parent.</source>
        <translation>临时节点不能有子节点。请选择别的父节点。</translation>
    </message>
    <message>
        <source>the connection was lost, and it is not known whether the server did it. Look again once connected.</source>
        <translation>连接已断开，不确定服务器是否已执行。请在恢复连接后再查看。</translation>
    </message>
    <message>
        <source>the session has expired. It is being opened anew; try again.</source>
        <translation>会话已过期，正在重新建立；请再试一次。</translation>
    </message>
    <message>
        <source>the ACL is not valid. Check its schemes and ids.</source>
        <translation>ACL 无效。请检查其中的 scheme 和 id。</translation>
    </message>
    <message>
        <source>this connection is read-only. Connect without the read-only switch to write.</source>
        <translation>此连接是只读的。要写入，请取消“只读”后重新连接。</translation>
    </message>
    <message>
        <source>the server does not offer this operation. Use a newer server.</source>
        <translation>服务器不支持此操作。请使用更新版本的服务器。</translation>
    </message>
    <message>
        <source>a quota on the path is used up. Raise it, or delete something.</source>
        <translation>路径上的配额已用完。请提高配额，或删除一些内容。</translation>
    </message>
    <message>
        <source>the server does not accept the path or the mode. Check them.</source>
        <translation>服务器不接受该路径或模式。请检查它们。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: with %2 it is larger than what servers usually take in one request, 1 MB. Write less, or raise jute.maxbuffer on every server.</source>
        <translation>%1：它有 %2，超过了服务器通常一次请求所接受的 1 MB。请减少写入量，或在每台服务器上调大 jute.maxbuffer。</translation>
    </message>
</context>
<context>
    <name>Java</name>
    <message>
        <source>These are not serialized Java objects.</source>
        <translation>这些不是序列化的 Java 对象。</translation>
    </message>
    <message>
        <source>It is nested too deeply.</source>
        <translation>嵌套过深。</translation>
    </message>
    <message>
        <source>The rest is left out.</source>
        <translation>其余部分已省略。</translation>
    </message>
    <message>
        <source>It refers to an object that is not in it.</source>
        <translation>它引用了其中不存在的对象。</translation>
    </message>
    <message>
        <source>the same %1 as above</source>
        <translation>与上面的 %1 相同</translation>
    </message>
    <message>
        <source>class %1</source>
        <translation>类 %1</translation>
    </message>
    <message>
        <source>It ends too early.</source>
        <translation>数据提前结束。</translation>
    </message>
    <message>
        <source>A length is negative.</source>
        <translation>长度为负数。</translation>
    </message>
    <message>
        <source>Writing it has failed: the stream ends with an exception.</source>
        <translation>写入时已失败：流以一个异常结束。</translation>
    </message>
    <message>
        <source>Unknown type mark at byte %1.</source>
        <translation>第 %1 字节处的类型标记未知。</translation>
    </message>
    <message>
        <source>%1 bytes of its own</source>
        <translation>自有数据 %1 字节</translation>
    </message>
    <message>
        <source>constant</source>
        <translation>常量</translation>
    </message>
    <message>
        <source>It refers to something that is not a class.</source>
        <translation>它引用的不是类。</translation>
    </message>
    <message>
        <source>a proxy</source>
        <translation>代理</translation>
    </message>
    <message>
        <source>A class is missing at byte %1.</source>
        <translation>第 %1 字节处缺少类。</translation>
    </message>
    <message>
        <source>An object has no class.</source>
        <translation>有一个对象没有类。</translation>
    </message>
    <message>
        <source>%1 uses a format of its own, which only it can read.</source>
        <translation>%1 使用自己的格式，只有它自己能读取。</translation>
    </message>
    <message>
        <source>An array has no class.</source>
        <translation>有一个数组没有类。</translation>
    </message>
    <message>
        <source>%1 with %2 elements</source>
        <translation>%1，共 %2 个元素</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
    <message>
        <source>There is no type “%1”.</source>
        <translation>没有类型“%1”。</translation>
    </message>
</context>
<context>
    <name>JavaText</name>
    <message>
        <source>It ends too early.</source>
        <translation>数据提前结束。</translation>
    </message>
</context>
<context>
    <name>Json</name>
    <message>
        <source>There is more text after the end of the value.</source>
        <translation>值结束之后还有多余的文本。</translation>
    </message>
    <message>
        <source>“%1” is missing at the end.</source>
        <translation>末尾缺少“%1”。</translation>
    </message>
    <message>
        <source>“,” or “%1” is missing here.</source>
        <translation>这里缺少“,”或“%1”。</translation>
    </message>
    <message>
        <source>A value is missing here.</source>
        <translation>这里缺少值。</translation>
    </message>
    <message>
        <source>It is nested too deeply.</source>
        <translation>嵌套过深。</translation>
    </message>
    <message>
        <source>A key in double quotes is missing here.</source>
        <translation>这里缺少双引号括起的键。</translation>
    </message>
    <message>
        <source>“:” is missing here.</source>
        <translation>这里缺少“:”。</translation>
    </message>
    <message>
        <source>A control character or a line end within a string.</source>
        <translation>字符串中有控制字符或换行。</translation>
    </message>
    <message>
        <source>Unknown escape.</source>
        <translation>未知的转义。</translation>
    </message>
    <message>
        <source>“\u” needs four hexadecimal digits.</source>
        <translation>“\u”后需要四位十六进制数字。</translation>
    </message>
    <message>
        <source>The string does not end.</source>
        <translation>字符串没有结束。</translation>
    </message>
    <message>
        <source>A digit is missing here.</source>
        <translation>这里缺少数字。</translation>
    </message>
    <message>
        <source>A number does not begin with 0.</source>
        <translation>数字不能以 0 开头。</translation>
    </message>
</context>
<context>
    <name>LabCommands</name>
    <message>
        <source>Start server %1</source>
        <translation>启动服务器 %1</translation>
    </message>
    <message>
        <source>Stop server %1</source>
        <translation>停止服务器 %1</translation>
    </message>
    <message>
        <source>Restart server %1</source>
        <translation>重启服务器 %1</translation>
    </message>
    <message>
        <source>Pause server %1</source>
        <translation>暂停服务器 %1</translation>
    </message>
    <message>
        <source>Resume server %1</source>
        <translation>恢复服务器 %1</translation>
    </message>
    <message>
        <source>Crash server %1</source>
        <translation>使服务器 %1 崩溃</translation>
    </message>
    <message>
        <source>Show details of server %1</source>
        <translation>显示服务器 %1 的详情</translation>
    </message>
    <message>
        <source>Remove server %1…</source>
        <translation>移除服务器 %1…</translation>
    </message>
</context>
<context>
    <name>LessonText</name>
    <message>
        <source>en</source>
        <extracomment>Which of a lesson&apos;s texts are shown: those in English (en) or in Chinese (zh).</extracomment>
        <translation>zh</translation>
    </message>
</context>
<context>
    <name>LinkStrip</name>
    <message>
        <source>attempt %1, at %2, in %3</source>
        <translation>第 %1 次尝试：%2，%3后进行</translation>
    </message>
    <message>
        <source>trying %1, attempt %2</source>
        <translation>正在尝试 %1，第 %2 次</translation>
    </message>
</context>
<context>
    <name>ListText</name>
    <message>
        <source>%1, %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1%2</translation>
    </message>
</context>
<context>
    <name>Meanings</name>
    <message>
        <source>It knows no leader, and tells the others whom it votes for. Until a majority has the same vote, it serves no client.</source>
        <translation>它还不知道谁是 Leader，正把自己的选票告诉其他服务器。在过半服务器投给同一台之前，它不为客户端服务。</translation>
    </message>
    <message>
        <source>It has a leader, whose writes it logs and acknowledges. It answers reads itself, and hands writes on.</source>
        <translation>它跟随一个 Leader，把 Leader 的写入记入日志并确认。读请求由它自己应答，写请求则转交给 Leader。</translation>
    </message>
    <message>
        <source>It gives each write its number, and commits it once a majority has it on disk. It leads for as long as a majority follows.</source>
        <translation>它为每次写入编号，过半服务器落盘后便提交。只要还有过半服务器跟随，它就一直是 Leader。</translation>
    </message>
    <message>
        <source>It is told what is committed, and answers reads. It votes neither for a leader nor for a write, so that more of them slow nobody down.</source>
        <translation>它只接收已提交的写入，并应答读请求。它既不参加选举，也不对写入表决，所以增加观察者不会拖慢集群。</translation>
    </message>
    <message>
        <source>Its process has ended in order, and all that it accepted is on its disk. It has no vote until it starts again.</source>
        <translation>它的进程已正常结束，接受过的写入都在磁盘上。重新启动之前，它没有投票权。</translation>
    </message>
    <message>
        <source>Its process was killed, and what was not yet on its disk is lost. It has no vote until it starts again.</source>
        <translation>它的进程被强行终止，尚未落盘的内容已丢失。重新启动之前，它没有投票权。</translation>
    </message>
    <message>
        <source>It stands alone, without an ensemble. A write is committed once it is on its disk.</source>
        <translation>它独立运行，不属于任何集群。写入一落盘就算提交。</translation>
    </message>
    <message>
        <source>Its process is there and does nothing, as in a long garbage collection. The others miss it when it has been silent for too long.</source>
        <translation>它的进程还在，但什么也不做，如同长时间的垃圾回收。沉默过久之后，其他服务器才会发现。</translation>
    </message>
    <message>
        <source>Election: the servers look for the one that knows most. It ends when a majority has the same vote.</source>
        <translation>选举：各服务器寻找数据最新的一台。过半服务器投给同一台时，选举结束。</translation>
    </message>
    <message>
        <source>Discovery: the new leader asks a majority which epochs they know, and offers a larger one. From then on nobody takes anything from a former leader.</source>
        <translation>发现：新 Leader 先问清过半服务器已知的纪元，再提出一个更大的。从此谁也不再接受旧 Leader 的任何内容。</translation>
    </message>
    <message>
        <source>Synchronisation: each follower gets what it lacks, and cuts off what only it has. Then all have the history of the leader.</source>
        <translation>同步：每个 Follower 补上所缺的内容，截掉只有它自己才有的内容。之后所有服务器的历史都与 Leader 一致。</translation>
    </message>
    <message>
        <source>Broadcast: the ensemble serves clients. Each write is proposed, acknowledged by a majority, and committed.</source>
        <translation>广播：集群为客户端服务。每次写入先由 Leader 提议，过半服务器确认后提交。</translation>
    </message>
    <message>
        <source>A vote: whom the sender wants to lead, and what speaks for that one. Who knows a better candidate answers with it; who does not takes this one.</source>
        <translation>选票：发送者希望谁当 Leader，以及理由。收到的服务器若知道更好的候选者，就回复那一台；否则改投这一台。</translation>
    </message>
    <message>
        <source>A message about the new epoch. It begins once a majority has taken it.</source>
        <translation>关于新纪元的消息。过半服务器接受之后，新纪元开始。</translation>
    </message>
    <message>
        <source>A message that brings a follower to the history of its leader. After it the follower serves clients.</source>
        <translation>让 Follower 与 Leader 的历史保持一致的消息。此后 Follower 便可为客户端服务。</translation>
    </message>
    <message>
        <source>A message about a write. The leader proposes it, a majority acknowledges it, and the leader commits it.</source>
        <translation>关于一次写入的消息。Leader 提议，过半服务器确认，然后 Leader 提交。</translation>
    </message>
    <message>
        <source>The last transaction in its log: the epoch, and its number within that. With the same epoch the larger zxid wins an election, since it knows more.</source>
        <translation>日志中的最后一个事务：前面是纪元，后面是在该纪元内的序号。纪元相同时，zxid 大者当选，因为它的数据更新。</translation>
    </message>
    <message>
        <source>The last wait: a majority has its vote. It waits for a better one, 200 ms at most, then the election is decided.</source>
        <translation>最后的等待：过半服务器已与它投给同一台。它最多再等 200 ms，看有没有更好的选票，然后选举就有了结果。</translation>
    </message>
    <message>
        <source>It hears nothing of its leader, or a leader of its majority. When this ring has run down (syncLimit), it gives up and looks for a leader.</source>
        <translation>它收不到 Leader 的消息；若它就是 Leader，则是收不到过半服务器的消息。圆环走完时（syncLimit），它就会放弃，重新寻找 Leader。</translation>
    </message>
    <message>
        <source>A client has lost this server. Its session, with the ephemeral znodes, ends when this ring has run down, unless it finds another server before.</source>
        <translation>有个客户端与这台服务器断开了连接。圆环走完前若没有连上别的服务器，它的会话就会过期，临时节点也随之消失。</translation>
    </message>
    <message>
        <source>The link between two servers: each hears the other. Draw a line across it to cut it.</source>
        <translation>两台服务器之间的连接：双方都能收到对方的消息。画一条线穿过它，即可切断。</translation>
    </message>
    <message>
        <source>This link is cut: a server beside a cross hears nothing of the other. Draw a line across it to join it again.</source>
        <translation>这条连接已切断：叉号旁边的服务器收不到对方的消息。再画一条线穿过它，即可恢复。</translation>
    </message>
    <message>
        <source>How many servers run, and how many votes the first candidate has. The mark is the majority: two of them always share a server, so there are never two leaders in one epoch.</source>
        <translation>运行中的服务器数，以及领先者的得票数。越过刻度线就是过半。任意两个多数派必有共同的服务器，所以同一纪元内绝不会有两个 Leader。</translation>
    </message>
    <message>
        <source>How the time of this picture runs. 1:100 shows a hundredth of a second for a whole one.</source>
        <translation>画面中时间的快慢。1:100 表示把百分之一秒放慢成一秒。</translation>
    </message>
    <message>
        <source>Drawn dashed: these servers are only asked how they stand, and are numbered as the connection lists them. One that does not answer may be down, or out of reach.</source>
        <translation>虚线表示推断：这里只是定期询问服务器的状态，编号则按连接中的顺序。没有应答的服务器可能已停止，也可能只是无法访问。</translation>
    </message>
    <message>
        <source>A message that nobody received: the link is cut, or the other is down. Votes are sent again; whoever waits for anything else gives up after a while.</source>
        <translation>无人收到的消息：连接已切断，或对方没有运行。选票会重发；等待其他消息的一方过一段时间就会放弃。</translation>
    </message>
    <message>
        <source>The server that votes, and its state. Servers have one vote each; an observer has none.</source>
        <translation>投票的服务器及其状态。每台服务器一票，观察者没有投票权。</translation>
    </message>
    <message>
        <source>Whom it votes for, and whom it voted for before. First each votes for itself, and then for the best candidate that it has heard of.</source>
        <translation>它投给谁，以及之前投给谁。起初都投给自己，随后改投已知的最佳候选者。</translation>
    </message>
    <message>
        <source>The epoch of the candidate: the number of the last leader that it has followed. The larger one wins, whatever the zxid.</source>
        <translation>候选者的纪元：它最近跟随过的 Leader 的编号。纪元大者胜出，无论 zxid 如何。</translation>
    </message>
    <message>
        <source>The election in which the vote was cast, as this server counts them (the logical clock). A vote of a former round does not count.</source>
        <translation>投出这张选票的那一轮选举，由该服务器自己计数（逻辑时钟）。之前轮次的选票不算数。</translation>
    </message>
    <message>
        <source>Here servers vote in groups, and a vote may weigh more than another. A majority is more than half of the weight in more than half of the groups.</source>
        <translation>这里的服务器分组投票，各票的权重可以不同。在过半数的组里各取得过半的权重，才算过半。</translation>
    </message>
    <message>
        <source>The votes for the first candidate, against what is needed. Behind the mark it is a majority, and it can lead.</source>
        <translation>领先者的得票与所需票数。越过刻度线就是过半，它便可以当 Leader。</translation>
    </message>
    <message>
        <source>Who will lead, from what each server has and who hears whom. Afterwards it says whether it came so and, if not, why.</source>
        <translation>根据各服务器的数据和彼此的连通情况，预测谁将成为 Leader。事后会说明是否如此；若不是，原因何在。</translation>
    </message>
    <message>
        <source>The life of one server, from left to right, in the colour of its state. Where it is dotted the server is down.</source>
        <translation>一台服务器从左到右的经历，颜色表示状态。虚线处表示它没有运行。</translation>
    </message>
    <message>
        <source>Nothing happened here for a while. This time is drawn shorter than it was.</source>
        <translation>这里有一段时间什么也没发生，所以画得比实际短。</translation>
    </message>
    <message>
        <source>A leader begins to serve in a new epoch. Every zxid from here on begins with its number.</source>
        <translation>Leader 在新纪元里开始服务。从此每个 zxid 都以这个纪元开头。</translation>
    </message>
    <message>
        <source>A link is cut here, or joined again. The half line stands at the server that hears nothing from then on.</source>
        <translation>一条连接在这里切断或恢复。半条线靠近的那台服务器，从此收不到对方的消息。</translation>
    </message>
    <message>
        <source>The moment that is shown. Click anywhere to go to another one.</source>
        <translation>当前显示的时刻。点击任意位置可跳到别的时刻。</translation>
    </message>
    <message>
        <source>A znode that the lesson&apos;s clients have made, with its value. It stands here once a majority has committed it.</source>
        <translation>本课的客户端创建的节点及其值。过半服务器提交之后，它才会出现在这里。</translation>
    </message>
    <message>
        <source>An ephemeral znode: it belongs to the session of this client. When that ends, it goes.</source>
        <translation>临时节点：属于这个客户端的会话。会话结束，它就消失。</translation>
    </message>
    <message>
        <source>These clients have left a watch here. They are told of the next change, and then it is used up.</source>
        <translation>这些客户端在这里设置了监视。下一次变化时它们会收到通知，监视随即失效。</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>the keychain was not unlocked</source>
        <translation>钥匙串未解锁</translation>
    </message>
    <message>
        <source>this system has no keychain service</source>
        <translation>此系统没有钥匙串服务</translation>
    </message>
    <message>
        <source>no keychain service answers here (%1)</source>
        <translation>这里没有钥匙串服务响应（%1）</translation>
    </message>
    <message>
        <source>the keychain does not answer</source>
        <translation>钥匙串没有响应</translation>
    </message>
    <message>
        <source>&amp;Copy znodes</source>
        <translation>复制节点(&amp;C)</translation>
    </message>
    <message>
        <source>	Ctrl+C</source>
        <translation>	Ctrl+C</translation>
    </message>
    <message>
        <source>Cu&amp;t znodes</source>
        <translation>剪切节点(&amp;T)</translation>
    </message>
    <message>
        <source>	Ctrl+X</source>
        <translation>	Ctrl+X</translation>
    </message>
    <message>
        <source>&amp;Paste znodes below this one…</source>
        <translation>把节点粘贴到此节点下(&amp;P)…</translation>
    </message>
    <message>
        <source>	Ctrl+V</source>
        <translation>	Ctrl+V</translation>
    </message>
    <message>
        <source>&amp;Rename or move the znode…</source>
        <translation>重命名或移动节点(&amp;R)…</translation>
    </message>
    <message>
        <source>	F2</source>
        <translation>	F2</translation>
    </message>
    <message>
        <source>&amp;Duplicate the znode…</source>
        <translation>创建副本(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Export znodes…</source>
        <translation>导出节点(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Import znodes…</source>
        <translation>导入节点(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Live</source>
        <translation>实时更新(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Nothing</source>
        <translation>不监视(&amp;N)</translation>
    </message>
    <message>
        <source>Znodes in &amp;sight</source>
        <translation>可见的节点(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Pinned znodes</source>
        <translation>固定的节点(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Order</source>
        <translation>排序(&amp;O)</translation>
    </message>
    <message>
        <source>By &amp;name</source>
        <translation>按名称(&amp;N)</translation>
    </message>
    <message>
        <source>By name, &amp;backwards</source>
        <translation>按名称倒序(&amp;B)</translation>
    </message>
    <message>
        <source>By se&amp;quence number</source>
        <translation>按顺序编号(&amp;Q)</translation>
    </message>
    <message>
        <source>By &amp;time of change, newest first</source>
        <translation>按修改时间，最新在前(&amp;T)</translation>
    </message>
    <message>
        <source>By si&amp;ze, largest first</source>
        <translation>按大小，最大在前(&amp;Z)</translation>
    </message>
    <message>
        <source>By number of &amp;children</source>
        <translation>按子节点数(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Columns</source>
        <translation>列(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Decode percent-encoded names</source>
        <translation>解码百分号编码的名称(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Tree</source>
        <translation>树(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>后退(&amp;B)</translation>
    </message>
    <message>
        <source>Alt+Left</source>
        <translation>Alt+Left</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>前进(&amp;F)</translation>
    </message>
    <message>
        <source>Alt+Right</source>
        <translation>Alt+Right</translation>
    </message>
    <message>
        <source>Bookmark the &amp;znode</source>
        <translation>为节点添加书签(&amp;Z)</translation>
    </message>
    <message>
        <source>Ctrl+D</source>
        <translation>Ctrl+D</translation>
    </message>
    <message>
        <source>Boo&amp;kmarks</source>
        <translation>书签(&amp;K)</translation>
    </message>
    <message>
        <source>Ctrl+B</source>
        <translation>Ctrl+B</translation>
    </message>
    <message>
        <source>Cop&amp;y the path</source>
        <translation>复制路径(&amp;Y)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+C</source>
        <translation>Ctrl+Shift+C</translation>
    </message>
    <message>
        <source>Copy, mo&amp;ve, export</source>
        <translation>复制、移动、导出(&amp;V)</translation>
    </message>
    <message>
        <source>Filter the &amp;names of the branch</source>
        <translation>筛选子节点名称(&amp;N)</translation>
    </message>
    <message>
        <source>Ctrl+J</source>
        <translation>Ctrl+J</translation>
    </message>
    <message>
        <source>&amp;Mark or unmark the znode</source>
        <translation>标记或取消标记节点(&amp;M)</translation>
    </message>
    <message>
        <source>	Space</source>
        <translation>	Space</translation>
    </message>
    <message>
        <source>Mark &amp;all of the branch</source>
        <translation>标记全部子节点(&amp;A)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+A</source>
        <translation>Ctrl+Shift+A</translation>
    </message>
    <message>
        <source>&amp;Unmark all</source>
        <translation>全部取消标记(&amp;U)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+U</source>
        <translation>Ctrl+Shift+U</translation>
    </message>
    <message>
        <source>D&amp;elete the marked znodes…</source>
        <translation>删除已标记的节点(&amp;E)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+Del</source>
        <translation>Ctrl+Shift+Del</translation>
    </message>
    <message>
        <source>&amp;Pin or unpin the znode</source>
        <translation>固定或取消固定节点(&amp;P)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+B</source>
        <translation>Ctrl+Shift+B</translation>
    </message>
    <message>
        <source>Authenticate and &amp;try again…</source>
        <translation>认证后重试(&amp;T)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+K</source>
        <translation>Ctrl+Shift+K</translation>
    </message>
</context>
<context>
    <name>QsciScintilla</name>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>剪切(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>粘贴(&amp;P)</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>Select All</source>
        <translation>全选</translation>
    </message>
</context>
<context>
    <name>Quota</name>
    <message>
        <source>%1 above it has a quota already, and only one of them can count. Remove that one first.</source>
        <translation>它上面的 %1 已有配额，而两者只能有一个生效。请先移除那一个。</translation>
    </message>
    <message>
        <source>%1 below it has a quota already, and only one of them can count. Remove that one first.</source>
        <translation>它下面的 %1 已有配额，而两者只能有一个生效。请先移除那一个。</translation>
    </message>
</context>
<context>
    <name>Script</name>
    <message>
        <source>(not in this script, because they were ephemeral or no line can hold them: %1)</source>
        <translation>（不在此脚本中，因为它们是临时节点，或无法写成一行：%1）</translation>
    </message>
</context>
<context>
    <name>Shell</name>
    <message>
        <source> … and %1 bytes more</source>
        <translation> … 还有 %1 字节</translation>
    </message>
    <message>
        <source>
… and %1 lines more</source>
        <translation>
… 还有 %1 行</translation>
    </message>
</context>
<context>
    <name>Standing</name>
    <message>
        <source>same epoch</source>
        <translation>纪元相同</translation>
    </message>
    <message>
        <source>latest epoch</source>
        <translation>纪元最新</translation>
    </message>
    <message>
        <source>same zxid</source>
        <translation>zxid 相同</translation>
    </message>
    <message>
        <source>latest zxid</source>
        <translation>zxid 最新</translation>
    </message>
    <message>
        <source>largest id</source>
        <translation>id 最大</translation>
    </message>
    <message>
        <source>larger id than %1</source>
        <translation>id 大于 %1</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>Starting…</source>
        <translation>正在启动…</translation>
    </message>
    <message>
        <source>One server, alone</source>
        <translation>单台服务器，独立运行</translation>
    </message>
    <message>
        <source>Its only server is not running</source>
        <translation>唯一的服务器未运行</translation>
    </message>
    <message>
        <source>%1 of %2 run</source>
        <translation>%2 台中有 %1 台在运行</translation>
    </message>
    <message>
        <source>%1 of %2 run, %3 are needed</source>
        <translation>%2 台中有 %1 台在运行，需要 %3 台</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 是 Leader</translation>
    </message>
    <message>
        <source>The lab is stopped.</source>
        <translation>实验集群已停止。</translation>
    </message>
    <message>
        <source>The servers are starting.</source>
        <translation>服务器正在启动。</translation>
    </message>
    <message>
        <source>The lab&apos;s only server is not running.</source>
        <translation>实验集群唯一的服务器未运行。</translation>
    </message>
    <message>
        <source>No majority: %1 of %2 servers run, %3 are needed.</source>
        <translation>没有过半：%2 台服务器中有 %1 台在运行，需要 %3 台。</translation>
    </message>
    <message>
        <source>The servers are electing a leader.</source>
        <translation>服务器正在选举 Leader。</translation>
    </message>
</context>
<context>
    <name>Syntax</name>
    <message>
        <source>The YAML reader cannot be started.</source>
        <translation>无法启动 YAML 读取器。</translation>
    </message>
    <message>
        <source>This is not YAML.</source>
        <translation>这不是 YAML。</translation>
    </message>
    <message>
        <source>It is nested too deeply.</source>
        <translation>嵌套过深。</translation>
    </message>
    <message>
        <source>“\u” needs four hexadecimal digits.</source>
        <translation>“\u”后需要四位十六进制数字。</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>plain text</source>
        <translation>纯文本</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>XML</source>
        <translation>XML</translation>
    </message>
    <message>
        <source>YAML</source>
        <translation>YAML</translation>
    </message>
    <message>
        <source>properties</source>
        <translation>properties</translation>
    </message>
</context>
<context>
    <name>UndoConfirmation</name>
    <message>
        <source>Restore the previous ACL of %1?</source>
        <translation>恢复 %1 之前的 ACL？</translation>
    </message>
    <message>
        <source>Restore the previous quota of %1?</source>
        <translation>恢复 %1 之前的配额？</translation>
    </message>
    <message>
        <source>Restore the deleted znode %1?</source>
        <translation>恢复已删除的节点 %1？</translation>
    </message>
    <message>
        <source>Restore the previous value of %1?</source>
        <translation>恢复 %1 之前的值？</translation>
    </message>
    <message>
        <source>&amp;Undo the change</source>
        <translation>撤销更改(&amp;U)</translation>
    </message>
</context>
<context>
    <name>Value</name>
    <message>
        <source>empty</source>
        <translation>空</translation>
    </message>
    <message>
        <source>image</source>
        <translation>图片</translation>
    </message>
    <message>
        <source>Java objects</source>
        <translation>Java 对象</translation>
    </message>
    <message>
        <source>binary</source>
        <translation>二进制</translation>
    </message>
    <message>
        <source>text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>It cannot be read as %1: %2</source>
        <translation>无法按 %1 读取：%2</translation>
    </message>
    <message>
        <source>These bytes cannot be shown as %1 without a loss. Choose another encoding, or edit them in hex.</source>
        <translation>这些字节无法无损地显示为 %1。请换一种编码，或以十六进制编辑。</translation>
    </message>
    <message>
        <source>not valid %1</source>
        <translation>不是有效的 %1</translation>
    </message>
    <message>
        <source>Read-only: the %1 stream is followed by unknown data (%2 B), which saving would lose or invalidate. To edit the stored bytes, choose Read as, Compression, not compressed.</source>
        <translation>只读：%1 流之后有未知数据（%2 B），保存会使其丢失或失效。要编辑存储的字节，请依次选择“读取为”“压缩”“未压缩”。</translation>
    </message>
</context>
<context>
    <name>WebPage</name>
    <message>
        <source>Light or dark</source>
        <translation>浅色或深色</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
</context>
<context>
    <name>Words</name>
    <message>
        <source>%1 / %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>%1 needed</source>
        <translation>需要 %1 台</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>discovery</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>synchronisation</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>broadcast</source>
        <translation>广播</translation>
    </message>
    <message>
        <source>%1 leads already</source>
        <translation>%1 已经是 Leader</translation>
    </message>
    <message>
        <source>round %1 has begun: all vote anew</source>
        <translation>第 %1 轮开始，全部重新投票</translation>
    </message>
    <message>
        <source>%1 beats %2: same zxid, larger id</source>
        <translation>%1 胜过 %2：zxid 相同，id 更大</translation>
    </message>
    <message>
        <source>%1 beats %2: larger zxid</source>
        <translation>%1 胜过 %2：zxid 更大</translation>
    </message>
    <message>
        <source>%1 beats %2: larger epoch</source>
        <translation>%1 胜过 %2：纪元更大</translation>
    </message>
    <message>
        <source>%1 beats %2: same epoch, larger zxid</source>
        <translation>%1 胜过 %2：纪元相同，zxid 更大</translation>
    </message>
    <message>
        <source>%1 beats %2: same epoch, same zxid, larger id</source>
        <translation>%1 胜过 %2：纪元和 zxid 相同，id 更大</translation>
    </message>
    <message>
        <source>Down: %1.</source>
        <translation>未运行：%1。</translation>
    </message>
    <message>
        <source>Out of its reach: %1.</source>
        <translation>它无法到达：%1。</translation>
    </message>
    <message>
        <source>It has the largest epoch of those that reach one another.</source>
        <translation>在互相可达的服务器中，它的纪元最大。</translation>
    </message>
    <message>
        <source>Same epoch: it has the largest zxid of those that reach one another.</source>
        <translation>纪元相同：在互相可达的服务器中，它的 zxid 最大。</translation>
    </message>
    <message>
        <source>Same epoch, same zxid: it has the largest id of those that reach one another.</source>
        <translation>纪元和 zxid 相同：在互相可达的服务器中，它的 id 最大。</translation>
    </message>
    <message>
        <source>There is no other candidate.</source>
        <translation>没有其他候选者。</translation>
    </message>
    <message>
        <source>A majority follows it.</source>
        <translation>过半服务器跟随它。</translation>
    </message>
    <message>
        <source>As predicted. Who comes now follows it, whatever its id and zxid.</source>
        <translation>与预测一致。之后加入的服务器都跟随它，无论 id 和 zxid 多大。</translation>
    </message>
    <message>
        <source>%1 was predicted, but a majority had decided already.</source>
        <translation>预测的是 %1，但过半服务器此前已经做出决定。</translation>
    </message>
    <message>
        <source>%1 was predicted, but its vote had not reached %2 when the last wait was over.</source>
        <translation>预测的是 %1，但最后的等待结束时，它的选票还没有到达 %2。</translation>
    </message>
    <message>
        <source>Nobody can lead</source>
        <translation>无法选出 Leader</translation>
    </message>
    <message>
        <source>%1 of %2 run, %3 are needed.</source>
        <translation>%2 台中有 %1 台在运行，需要 %3 台。</translation>
    </message>
    <message>
        <source>Enough run, but too few of them hear one another.</source>
        <translation>运行的服务器足够，但能互相通信的太少。</translation>
    </message>
    <message>
        <source>%1 gets the votes, but too few can reach it.</source>
        <translation>%1 得到选票，但能到达它的服务器太少。</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 是 Leader</translation>
    </message>
    <message>
        <source>%1 will lead</source>
        <translation>%1 将成为 Leader</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>It asks who leads.</source>
        <translation>它正在询问谁是 Leader。</translation>
    </message>
    <message>
        <source>leader %1   zxid %2   epoch %3   round %4</source>
        <translation>投给 %1   zxid %2   纪元 %3   第 %4 轮</translation>
    </message>
    <message>
        <source>hello</source>
        <translation>报到</translation>
    </message>
    <message>
        <source>I follow you, and have been in epoch %1.</source>
        <translation>我跟随你，我所在的纪元是 %1。</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>Epoch %1 is to begin.</source>
        <translation>纪元 %1 即将开始。</translation>
    </message>
    <message>
        <source>taken</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>I take the new epoch. My log ends at %1.</source>
        <translation>我接受新的纪元。我的日志到 %1 为止。</translation>
    </message>
    <message>
        <source>diff</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>What you lack follows, up to %1.</source>
        <translation>接下来是你缺少的部分，直到 %1。</translation>
    </message>
    <message>
        <source>truncate</source>
        <translation>截断</translation>
    </message>
    <message>
        <source>Cut your log after %1.</source>
        <translation>截断 %1 之后的日志。</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>快照</translation>
    </message>
    <message>
        <source>All znodes follow, as of %1.</source>
        <translation>接下来是全部节点，截至 %1。</translation>
    </message>
    <message>
        <source>all sent</source>
        <translation>发送完毕</translation>
    </message>
    <message>
        <source>That was all: now I lead epoch %1.</source>
        <translation>已全部发送：现在我是纪元 %1 的 Leader。</translation>
    </message>
    <message>
        <source>serve</source>
        <translation>开始服务</translation>
    </message>
    <message>
        <source>You are up to date: serve clients.</source>
        <translation>你已是最新状态，可以为客户端服务。</translation>
    </message>
    <message>
        <source>ack</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>%1 is on my disk.</source>
        <translation>%1 已写入我的磁盘。</translation>
    </message>
    <message>
        <source>propose</source>
        <translation>提议</translation>
    </message>
    <message>
        <source>Log %1, and say when it is on your disk.</source>
        <translation>记录 %1，写入磁盘后告诉我。</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>A majority has %1: apply it.</source>
        <translation>过半服务器已有 %1：请应用。</translation>
    </message>
    <message>
        <source>inform</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>%1 is committed: apply it.</source>
        <translation>%1 已提交：请应用。</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>A client of mine wants to write.</source>
        <translation>我的一个客户端要写入。</translation>
    </message>
    <message>
        <source>session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Is this session alive?</source>
        <translation>这个会话还有效吗？</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>Everything before your sync has been sent.</source>
        <translation>你的 sync 之前的内容都已发送。</translation>
    </message>
    <message>
        <source>ping</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>I am here.</source>
        <translation>我还在。</translation>
    </message>
    <message>
        <source>Those that run are no majority in more than half of the groups.</source>
        <translation>运行中的服务器没能在过半数的组里都达到过半。</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>These servers do not tell which transactions they have.</source>
        <translation>这些服务器不透露自己有哪些事务。</translation>
    </message>
    <message>
        <source>1 vote each</source>
        <translation>各得 1 票</translation>
    </message>
    <message>
        <source>1 vote for %1</source>
        <translation>1 票投给 %1</translation>
    </message>
    <message>
        <source>%1 votes for %2</source>
        <translation>%1 票投给 %2</translation>
    </message>
</context>
<context>
    <name>WrittenFile</name>
    <message>
        <source>%1 could not be written: %2. Choose another place.</source>
        <translation>无法写入 %1：%2。请换一个位置。</translation>
    </message>
</context>
<context>
    <name>Xml</name>
    <message>
        <source>It is nested too deeply.</source>
        <translation>嵌套过深。</translation>
    </message>
</context>
<context>
    <name>viv::AclBelowDialog</name>
    <message>
        <source>The same ACL for %1 and all below it?</source>
        <translation>%1 及其下所有节点都用同一个 ACL？</translation>
    </message>
    <message>
        <source>&amp;Set the ACL of 1 znode</source>
        <translation>设置 1 个节点的 ACL(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Set the ACL of %1 znodes</source>
        <translation>设置 %1 个节点的 ACL(&amp;S)</translation>
    </message>
    <message>
        <source>New ACL of each: %1.</source>
        <translation>每个节点的新 ACL：%1。</translation>
    </message>
</context>
<context>
    <name>viv::AclModel</name>
    <message>
        <source>create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>write</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>admin</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Everyone may do everything</source>
        <translation>任何人都可以做任何事</translation>
    </message>
    <message>
        <source>Everyone may read, nobody may change</source>
        <translation>任何人都可以读取，谁也不能修改</translation>
    </message>
    <message>
        <source>Only this connection&apos;s identities may do everything</source>
        <translation>只有此连接的身份可以做任何事</translation>
    </message>
    <message>
        <source>Everyone may read, this connection&apos;s identities may do everything</source>
        <translation>任何人都可以读取，此连接的身份可以做任何事</translation>
    </message>
    <message>
        <source>Enter a scheme: world, auth, digest, ip or x509.</source>
        <translation>请输入 scheme：world、auth、digest、ip 或 x509。</translation>
    </message>
    <message>
        <source>The id of world is “anyone”.</source>
        <translation>world 的 id 是“anyone”。</translation>
    </message>
    <message>
        <source>The id of digest is “user:hash”. “Make a digest” creates it from a user and a password.</source>
        <translation>digest 的 id 是“user:hash”。“生成摘要”可由用户名和密码生成它。</translation>
    </message>
    <message>
        <source>The id of ip is an address or a network, as in “10.0.0.0/8”.</source>
        <translation>ip 的 id 是地址或网段，例如“10.0.0.0/8”。</translation>
    </message>
    <message>
        <source>Scheme</source>
        <translation>Scheme</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>In words</source>
        <translation>说明</translation>
    </message>
</context>
<context>
    <name>viv::AclPage</name>
    <message>
        <source>ACL</source>
        <translation>ACL</translation>
    </message>
    <message>
        <source>Scheme</source>
        <translation>Scheme</translation>
    </message>
    <message>
        <source>Id</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>anyone, user:hash, 10.0.0.0/8</source>
        <translation>anyone, user:hash, 10.0.0.0/8</translation>
    </message>
    <message>
        <source>A&amp;dd</source>
        <translation>添加(&amp;D)</translation>
    </message>
    <message>
        <source>R&amp;eplace</source>
        <translation>替换(&amp;E)</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Make a di&amp;gest…</source>
        <translation>生成摘要(&amp;G)…</translation>
    </message>
    <message>
        <source>Presets</source>
        <translation>预设</translation>
    </message>
    <message>
        <source>Use a common ACL</source>
        <translation>使用常用的 ACL</translation>
    </message>
    <message>
        <source>Use a common ACL (Alt+P)</source>
        <translation>使用常用的 ACL (Alt+P)</translation>
    </message>
    <message>
        <source>Apply to all &amp;below too…</source>
        <translation>同时应用到下级节点(&amp;B)…</translation>
    </message>
    <message>
        <source>D&amp;iscard</source>
        <translation>放弃(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>应用(&amp;A)</translation>
    </message>
    <message>
        <source>Somebody else has changed this ACL meanwhile. “Apply” shows both versions.</source>
        <translation>此 ACL 已被他人修改。单击“应用”可查看两个版本。</translation>
    </message>
    <message>
        <source>Read-only connection.</source>
        <translation>只读连接。</translation>
    </message>
    <message>
        <source>With the ACL on the server, this connection (%1) may: %2.</source>
        <translation>按服务器上的 ACL，此连接（%1）可以：%2。</translation>
    </message>
    <message>
        <source>without an identity</source>
        <translation>无身份</translation>
    </message>
    <message>
        <source>Make a digest</source>
        <translation>生成摘要</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Id</source>
        <translation>Id(&amp;I)</translation>
    </message>
    <message>
        <source>Us&amp;e it</source>
        <translation>使用(&amp;E)</translation>
    </message>
    <message>
        <source>Change the ACL of this znode?</source>
        <translation>要更改此节点的 ACL 吗？</translation>
    </message>
    <message>
        <source>Apply ACL</source>
        <translation>应用 ACL</translation>
    </message>
</context>
<context>
    <name>viv::AddressBar</name>
    <message>
        <source>Back (Alt+Left)</source>
        <translation>后退 (Alt+Left)</translation>
    </message>
    <message>
        <source>Forward (Alt+Right)</source>
        <translation>前进 (Alt+Right)</translation>
    </message>
    <message>
        <source>Bookmark this znode (Ctrl+D)</source>
        <translation>为此节点添加书签 (Ctrl+D)</translation>
    </message>
    <message>
        <source>Path (Ctrl+L)</source>
        <translation>路径 (Ctrl+L)</translation>
    </message>
    <message>
        <source>Path of the open znode</source>
        <translation>当前节点的路径</translation>
    </message>
    <message>
        <source>Matching znodes</source>
        <translation>匹配的节点</translation>
    </message>
    <message>
        <source>No bookmarks yet: set one with Ctrl+D</source>
        <translation>还没有书签：用 Ctrl+D 添加</translation>
    </message>
    <message>
        <source>The chroot of this connection: the path begins below it</source>
        <translation>此连接的 chroot：路径从它下面开始</translation>
    </message>
    <message>
        <source>Remove the bookmark (Ctrl+D)</source>
        <translation>移除书签 (Ctrl+D)</translation>
    </message>
</context>
<context>
    <name>viv::AuthenticateDialog</name>
    <message>
        <source>&amp;Authenticate</source>
        <translation>认证(&amp;A)</translation>
    </message>
    <message>
        <source>Authenticate</source>
        <translation>认证</translation>
    </message>
    <message>
        <source>The ACL of %1 does not let this connection in. Enter a user and password that it names. They hold for this session.</source>
        <translation>%1 的 ACL 不允许此连接访问。请输入 ACL 中列出的用户和密码，它们在本次会话中有效。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>The server did not accept this identity: %1</source>
        <translation>服务器不接受此身份：%1</translation>
    </message>
</context>
<context>
    <name>viv::BackgroundLabs</name>
    <message>
        <source>“%1” could not be left running. %2</source>
        <translation>无法让“%1”继续运行。%2</translation>
    </message>
    <message>
        <source>This needs the program viv, which is not installed.</source>
        <translation>这需要程序 viv，但它没有安装。</translation>
    </message>
</context>
<context>
    <name>viv::BookmarkBar</name>
    <message>
        <source>Bookmarks</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>All bookmarks (Ctrl+B)</source>
        <translation>全部书签 (Ctrl+B)</translation>
    </message>
</context>
<context>
    <name>viv::BranchReader</name>
    <message>
        <source>Left out, because they belong to their sessions: %1 ephemerals.</source>
        <translation>未包含临时节点 %1 个：它们属于各自的会话。</translation>
    </message>
    <message>
        <source>Left out, because they could not be read: %1. %2</source>
        <translation>未包含无法读取的节点 %1 个。%2</translation>
    </message>
    <message>
        <source>The values take more than %1 together: choose a smaller branch.</source>
        <translation>这些值合计超过 %1：请选择较小的子树。</translation>
    </message>
    <message>
        <source>Stopped; nothing was changed.</source>
        <translation>已停止；没有做任何更改。</translation>
    </message>
    <message>
        <source>There are more than %1 znodes: choose a smaller branch.</source>
        <translation>节点超过 %1 个：请选择较小的子树。</translation>
    </message>
    <message>
        <source>There is nothing to copy: ephemerals belong to their sessions.</source>
        <translation>没有可复制的内容：临时节点属于各自的会话。</translation>
    </message>
</context>
<context>
    <name>viv::Browser</name>
    <message>
        <source>Pending changes committed: %1.</source>
        <translation>已提交更改 %1 项。</translation>
    </message>
    <message>
        <source>PRODUCTION · %1 · unlocked %2</source>
        <translation>生产环境 · %1 · 已解锁，%2</translation>
    </message>
    <message>
        <source>PRODUCTION · %1</source>
        <translation>生产环境 · %1</translation>
    </message>
    <message>
        <source>The chroot %1 does not exist on this ensemble. Give the chroot once, after the last host: a:2181,b:2181/chroot</source>
        <translation>此集群上不存在 chroot %1。chroot 只需在最后一个主机之后写一次：a:2181,b:2181/chroot</translation>
    </message>
    <message>
        <source>The chroot %1 does not exist on this ensemble, so there is nothing to show. Connect without it to see the whole tree, and to create it there.</source>
        <translation>此集群上不存在 chroot %1，因此没有可显示的内容。去掉 chroot 再连接，就能看到整棵树，并在那里创建它。</translation>
    </message>
</context>
<context>
    <name>viv::CertificateDialog</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>%1 (not valid yet)</source>
        <translation>%1（尚未生效）</translation>
    </message>
    <message>
        <source>%1 (EXPIRED)</source>
        <translation>%1（已过期）</translation>
    </message>
    <message>
        <source>%1 (%2 days left)</source>
        <translation>%1（还剩 %2 天）</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>证书</translation>
    </message>
    <message>
        <source>Chain of %1 certificates</source>
        <translation>证书链，共 %1 张</translation>
    </message>
    <message>
        <source>Certificates, from the server&apos;s own to its authority&apos;s</source>
        <translation>各级证书，从服务器自身的到颁发机构的</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Fields of the certificate</source>
        <translation>证书的字段</translation>
    </message>
    <message>
        <source>&amp;Copy as PEM</source>
        <translation>复制为 PEM(&amp;C)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>主体</translation>
    </message>
    <message>
        <source>Issuer</source>
        <translation>颁发者</translation>
    </message>
    <message>
        <source>%1 (itself)</source>
        <translation>%1（自签名）</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>适用于</translation>
    </message>
    <message>
        <source>only the name in the subject</source>
        <translation>仅主体中的名称</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>有效期</translation>
    </message>
    <message>
        <source>SHA-256 fingerprint</source>
        <translation>SHA-256 指纹</translation>
    </message>
    <message>
        <source>Serial number</source>
        <translation>序列号</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>密钥</translation>
    </message>
    <message>
        <source>Signature</source>
        <translation>签名</translation>
    </message>
    <message>
        <source>Authority</source>
        <translation>颁发机构</translation>
    </message>
    <message>
        <source>yes: it may sign others</source>
        <translation>是：可以签发其他证书</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
</context>
<context>
    <name>viv::ChangesPanel</name>
    <message>
        <source>PENDING</source>
        <translation>待提交</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>待提交的更改</translation>
    </message>
    <message>
        <source>Sho&amp;w…</source>
        <translation>查看(&amp;W)…</translation>
    </message>
    <message>
        <source>Remo&amp;ve</source>
        <translation>移除(&amp;V)</translation>
    </message>
    <message>
        <source>Discard a&amp;ll</source>
        <translation>全部放弃(&amp;L)</translation>
    </message>
    <message>
        <source>C&amp;ommit</source>
        <translation>提交(&amp;O)</translation>
    </message>
    <message>
        <source>HISTORY</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Changes made here</source>
        <translation>在此所做的更改</translation>
    </message>
    <message>
        <source>Com&amp;pare…</source>
        <translation>比较(&amp;P)…</translation>
    </message>
    <message>
        <source>U&amp;ndo</source>
        <translation>撤销(&amp;N)</translation>
    </message>
    <message>
        <source>C&amp;ommit all %1</source>
        <translation>全部提交，共 %1 项(&amp;O)</translation>
    </message>
    <message>
        <source>Restore what was there before, unless somebody has changed it since</source>
        <translation>恢复到更改之前，除非之后有人改过</translation>
    </message>
    <message>
        <source>This connection is read-only, so there are no changes to collect.</source>
        <translation>此连接是只读的，因此没有可收集的更改。</translation>
    </message>
    <message>
        <source>Changes that you add to the pending ones appear here, to be committed together.</source>
        <translation>加入待提交的更改会列在这里，以便一起提交。</translation>
    </message>
    <message>
        <source>%1 before this change, and now</source>
        <translation>%1：这次更改之前与现在</translation>
    </message>
    <message>
        <source>Pending change of %1</source>
        <translation>%1 的待提交更改</translation>
    </message>
    <message>
        <source>Your changes on this connection appear here, and can be undone for %1 days.</source>
        <translation>你在此连接上所做的更改会显示在这里，%1 天内可以撤销。</translation>
    </message>
    <message>
        <source>Your changes on this connection appear here, and can be undone until you close it.</source>
        <translation>你在此连接上所做的更改会显示在这里，关闭连接前可以撤销。</translation>
    </message>
</context>
<context>
    <name>viv::CommandPalette</name>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>An action, a connection, a znode, or a path</source>
        <translation>操作、连接、节点或路径</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>匹配项</translation>
    </message>
    <message>
        <source>Enter goes to %1.</source>
        <translation>按 Enter 前往 %1。</translation>
    </message>
    <message>
        <source>Nothing matches “%1”. To go to a znode, type its path, which begins with /. Ctrl+Shift+F searches all znodes.</source>
        <translation>没有与“%1”匹配的项。要前往某个节点，请输入以 / 开头的路径。Ctrl+Shift+F 可搜索所有节点。</translation>
    </message>
</context>
<context>
    <name>viv::Commands</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>viv::CommitDialog</name>
    <message>
        <source>%1 znodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>Commit, and delete %1?</source>
        <translation>提交，并删除 %1？</translation>
    </message>
    <message>
        <source>C&amp;ommit, and delete 1 znode</source>
        <translation>提交，并删除 1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>C&amp;ommit, and delete %1 znodes</source>
        <translation>提交，并删除 %1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>Commit the pending changes?</source>
        <translation>提交待提交的更改？</translation>
    </message>
    <message>
        <source>C&amp;ommit 1 change</source>
        <translation>提交 1 项更改(&amp;O)</translation>
    </message>
    <message>
        <source>C&amp;ommit %1 changes</source>
        <translation>提交 %1 项更改(&amp;O)</translation>
    </message>
    <message>
        <source>Also written in the same transaction: %1.</source>
        <translation>同一事务中还将写入：%1。</translation>
    </message>
</context>
<context>
    <name>viv::CommitsChart</name>
    <message>
        <source>Commits per second over the last minute</source>
        <translation>最近一分钟的每秒提交数</translation>
    </message>
    <message>
        <source>Commits per second appear here once the lab runs.</source>
        <translation>实验集群运行后，这里会显示每秒提交数。</translation>
    </message>
    <message>
        <source>Transactions that the lab committed, per second.</source>
        <translation>实验集群每秒提交的事务数。</translation>
    </message>
</context>
<context>
    <name>viv::Comparison</name>
    <message>
        <source>What happened in the other recording</source>
        <translation>另一个录制的过程</translation>
    </message>
    <message>
        <source>End the comparison</source>
        <translation>结束对照</translation>
    </message>
    <message>
        <source>Compared with %1</source>
        <translation>与 %1 对照</translation>
    </message>
</context>
<context>
    <name>viv::ConflictDialog</name>
    <message>
        <source>%1 was changed by somebody else</source>
        <translation>%1 已被他人修改</translation>
    </message>
    <message>
        <source>%1 was deleted and created again since you read it. Its versions begin at 0 again. Nothing has been written yet.</source>
        <translation>您读取之后，%1 被删除并重新创建，版本重新从 0 开始。目前还没有写入任何内容。</translation>
    </message>
    <message>
        <source>You read version %1 of the ACL of %2. Since then it has become version %3. Nothing has been written yet.</source>
        <translation>您读取的是 %2 的 ACL 的版本 %1，之后它已变为版本 %3。目前还没有写入任何内容。</translation>
    </message>
    <message>
        <source>You read version %1 of %2. Since then it has become version %3, at %4. Nothing has been written yet.</source>
        <translation>您读取的是 %2 的版本 %1，之后它在 %4 变为版本 %3。目前还没有写入任何内容。</translation>
    </message>
    <message>
        <source>Version %1 of the deleted znode</source>
        <translation>已删除节点的版本 %1</translation>
    </message>
    <message>
        <source>Version %1, where both started</source>
        <translation>版本 %1，双方的起点</translation>
    </message>
    <message>
        <source>&amp;Discard mine, take theirs</source>
        <translation>放弃我的，采用对方的(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Overwrite version %1</source>
        <translation>覆盖版本 %1(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Keep editing mine</source>
        <translation>继续编辑我的(&amp;K)</translation>
    </message>
    <message>
        <source>Nothing is written, and saving asks again</source>
        <translation>不写入任何内容，下次保存时再询问</translation>
    </message>
    <message>
        <source>Edit the &amp;merged text</source>
        <translation>编辑合并后的文本(&amp;M)</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>Theirs, version %1</source>
        <translation>对方的，版本 %1</translation>
    </message>
    <message>
        <source>Merged, without a conflict</source>
        <translation>已合并，没有冲突</translation>
    </message>
    <message>
        <source>Merged; choose where both changed the same lines</source>
        <translation>已合并；双方都改过的行请选择</translation>
    </message>
    <message>
        <source>The merged text</source>
        <translation>合并后的文本</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>请选择…</translation>
    </message>
    <message>
        <source>Theirs</source>
        <translation>对方的</translation>
    </message>
    <message>
        <source>Mine, then theirs</source>
        <translation>先我的，后对方的</translation>
    </message>
    <message>
        <source>As it was</source>
        <translation>保持原样</translation>
    </message>
    <message>
        <source>Conflict &amp;%1</source>
        <translation>冲突 &amp;%1</translation>
    </message>
    <message>
        <source>What to take for conflict %1</source>
        <translation>冲突 %1 采用什么</translation>
    </message>
    <message>
        <source>Conflicts left: %1</source>
        <translation>剩余冲突：%1</translation>
    </message>
    <message>
        <source>Merge and &amp;save</source>
        <translation>合并并保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save the merged value. If it changes again without a conflict, merge and retry.</source>
        <translation>保存合并后的值。如果它再次变化且没有冲突，则合并后重试。</translation>
    </message>
    <message>
        <source>Merged; choose a value for each key that both sides changed</source>
        <translation>已合并；请为双方都修改过的每个键选择一个值</translation>
    </message>
</context>
<context>
    <name>viv::ConnectDialog</name>
    <message>
        <source>&amp;Keep its passwords in the system&apos;s keychain</source>
        <translation>把密码保存在系统钥匙串中(&amp;K)</translation>
    </message>
    <message>
        <source>Connect to ZooKeeper</source>
        <translation>连接到 ZooKeeper</translation>
    </message>
    <message>
        <source>Parts of the connection</source>
        <translation>连接的各部分</translation>
    </message>
    <message>
        <source>&amp;General</source>
        <translation>常规(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Identities</source>
        <translation>身份(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;TLS</source>
        <translation>&amp;TLS</translation>
    </message>
    <message>
        <source>SSH &amp;tunnel</source>
        <translation>SSH 隧道(&amp;T)</translation>
    </message>
    <message>
        <source>Passwords are never written to a file. Without a keychain, you are asked for them each time.</source>
        <translation>密码绝不会写入文件。没有钥匙串时，每次都会询问密码。</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>&amp;Save only</source>
        <translation>仅保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save it without connecting</source>
        <translation>保存但不连接</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>诊断(&amp;D)…</translation>
    </message>
    <message>
        <source>Try each step, and see which one fails</source>
        <translation>逐步尝试，看哪一步失败</translation>
    </message>
    <message>
        <source>Take the hosts from a zoo.cfg</source>
        <translation>从 zoo.cfg 读取主机</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>C&amp;hroot</source>
        <translation>C&amp;hroot</translation>
    </message>
    <message>
        <source>Session time&amp;out</source>
        <translation>会话超时(&amp;O)</translation>
    </message>
    <message>
        <source>Ki&amp;nd</source>
        <translation>类别(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Save as</source>
        <translation>保存为(&amp;S)</translation>
    </message>
    <message>
        <source>Grou&amp;p</source>
        <translation>分组(&amp;P)</translation>
    </message>
    <message>
        <source>Co&amp;lour</source>
        <translation>颜色(&amp;L)</translation>
    </message>
    <message>
        <source>Not&amp;es</source>
        <translation>备注(&amp;E)</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>host:port,host:port</source>
        <translation>host:port,host:port</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>类别</translation>
    </message>
    <message>
        <source>&amp;Read-only: nothing can be changed over this connection</source>
        <translation>只读：不能通过此连接修改任何内容(&amp;R)</translation>
    </message>
    <message>
        <source>a name, to find it again</source>
        <translation>便于再次找到的名称</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>保存为</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Colour</source>
        <translation>颜色</translation>
    </message>
    <message>
        <source>These are servers of “%1”, %2</source>
        <translation>这些是“%1”的服务器，%2</translation>
    </message>
    <message>
        <source>%1: nothing can be changed while “Read-only” is on.</source>
        <translation>%1：“只读”打开时不能修改任何内容。</translation>
    </message>
    <message>
        <source>%1: what you change here is changed there, too.</source>
        <translation>%1：在这里所做的修改在那里同样生效。</translation>
    </message>
    <message>
        <source>ZooKeeper&apos;s configuration (*.cfg);;All files (*)</source>
        <translation>ZooKeeper 配置 (*.cfg);;所有文件 (*)</translation>
    </message>
    <message>
        <source>The chroot is not a path: %1</source>
        <translation>chroot 不是路径：%1</translation>
    </message>
    <message>
        <source>The key is encrypted: give its password, on the page TLS.</source>
        <translation>密钥已加密：请在 TLS 页输入它的密码。</translation>
    </message>
    <message>
        <source>given after the hosts</source>
        <translation>已写在主机之后</translation>
    </message>
    <message>
        <source>none: the whole tree</source>
        <translation>无：整棵树</translation>
    </message>
    <message>
        <source>&amp;Identities (%1)</source>
        <translation>身份 (%1)(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;TLS (on)</source>
        <translation>&amp;TLS（已启用）</translation>
    </message>
    <message>
        <source>SSH t&amp;unnel (on)</source>
        <translation>SSH 隧道（已启用）(&amp;U)</translation>
    </message>
    <message>
        <source>SSH t&amp;unnel</source>
        <translation>SSH 隧道(&amp;U)</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>蓝色</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>橙色</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>绿色</translation>
    </message>
    <message>
        <source>Pink</source>
        <translation>粉色</translation>
    </message>
    <message>
        <source>Yellow</source>
        <translation>黄色</translation>
    </message>
    <message>
        <source>Violet</source>
        <translation>紫色</translation>
    </message>
    <message>
        <source>Keep undo histor&amp;y on disk</source>
        <translation>在磁盘上保留撤销历史(&amp;Y)</translation>
    </message>
    <message>
        <source>The history contains the previous values of the znodes that you change. If it is not kept on disk, it is lost when the tab closes.</source>
        <translation>历史中含有您所更改节点以前的值。如果不保留在磁盘上，关闭标签页后就会丢失。</translation>
    </message>
    <message>
        <source>The saved connections cannot be read, so these may be production servers.</source>
        <translation>无法读取已保存的连接，因此这些可能是生产环境的服务器。</translation>
    </message>
</context>
<context>
    <name>viv::ConnectionTabs</name>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Close this connection (Ctrl+W)</source>
        <translation>关闭此连接 (Ctrl+W)</translation>
    </message>
    <message>
        <source>This is the same ensemble as “%1” (%2), so this connection is treated in the same way.</source>
        <translation>这与“%1”（%2）是同一个集群，因此对此连接采取相同的保护。</translation>
    </message>
    <message>
        <source>%1 (production)</source>
        <translation>%1（生产环境）</translation>
    </message>
    <message>
        <source>Close the connection %1</source>
        <translation>关闭连接 %1</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>编辑(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Edit, or save under a name…</source>
        <translation>编辑，或命名保存(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>诊断(&amp;D)…</translation>
    </message>
    <message>
        <source>Certificate of the &amp;server…</source>
        <translation>服务器证书(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
</context>
<context>
    <name>viv::Connections</name>
    <message>
        <source>Development</source>
        <translation>开发环境</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>测试环境</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>%1 / %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1, %2, %3</source>
        <translation>%1，%2，%3</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>not locked</source>
        <translation>未锁定</translation>
    </message>
    <message>
        <source>Choose the certificate of the key, too.</source>
        <translation>请同时选择密钥对应的证书。</translation>
    </message>
    <message>
        <source>Enter the machine that the SSH tunnel goes through.</source>
        <translation>请输入 SSH 隧道经过的机器。</translation>
    </message>
</context>
<context>
    <name>viv::ConnectionsPanel</name>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>CONNECTIONS</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Connect, and save the connection under a name</source>
        <translation>连接，并命名保存该连接</translation>
    </message>
    <message>
        <source>Connections that you save appear here.</source>
        <translation>保存的连接会显示在这里。</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>已保存的连接</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>编辑…</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>创建副本…</translation>
    </message>
    <message>
        <source>%1, copy</source>
        <translation>%1 的副本</translation>
    </message>
    <message>
        <source>Diagnose…</source>
        <translation>诊断…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
</context>
<context>
    <name>viv::Connector</name>
    <message>
        <source>Enter the passwords: %1.</source>
        <translation>请输入密码：%1。</translation>
    </message>
    <message>
        <source>These passwords were saved for “%1”, without its hosts. Check the hosts before you send them.</source>
        <translation>这些密码是为“%1”保存的，但没有记录主机。发送之前请核对主机。</translation>
    </message>
    <message>
        <source>This system has no keychain, so you are asked for the passwords each time.</source>
        <translation>此系统没有钥匙串，因此每次都会询问密码。</translation>
    </message>
    <message>
        <source>The passwords could not be saved, so you are asked for them each time: %1.</source>
        <translation>无法保存密码，因此每次都会询问：%1。</translation>
    </message>
    <message>
        <source>the server&apos;s certificate</source>
        <translation>服务器的证书</translation>
    </message>
</context>
<context>
    <name>viv::Console</name>
    <message>
        <source>The lab could not be opened: %1</source>
        <translation>无法打开实验集群：%1</translation>
    </message>
    <message>
        <source>Lab %1</source>
        <translation>实验集群 %1</translation>
    </message>
    <message>
        <source>Local lab</source>
        <translation>本地实验集群</translation>
    </message>
    <message>
        <source>Zxid progress</source>
        <translation>zxid 进度</translation>
    </message>
    <message>
        <source>Commits per second</source>
        <translation>每秒提交数</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Shell</source>
        <translation>Shell</translation>
    </message>
    <message>
        <source>Cannot connect to “%1”: %2</source>
        <translation>无法连接到“%1”：%2</translation>
    </message>
    <message>
        <source>The lab “%1” exists already, with %2 servers instead of %3. Add or remove servers in its menu, or make another lab with --lab NAME.</source>
        <translation>实验集群“%1”已存在，有 %2 台服务器，而不是 %3 台。请在它的菜单中添加或移除服务器，或用 --lab NAME 新建一个实验集群。</translation>
    </message>
    <message>
        <source>Another process runs this lab, so it goes on when this window is closed.</source>
        <translation>此实验集群由另一个进程运行，因此关闭此窗口后它会继续运行。</translation>
    </message>
    <message>
        <source>These servers belong to “%1” (%2), so this connection is treated in the same way.</source>
        <translation>这些服务器属于“%1”（%2），因此对此连接采取相同的保护。</translation>
    </message>
    <message>
        <source>Moving the labs into the background…</source>
        <translation>正在把实验集群移到后台…</translation>
    </message>
    <message>
        <source>Stopping the labs. Their data is kept.</source>
        <translation>正在停止实验集群。数据会保留。</translation>
    </message>
    <message>
        <source>Classroom</source>
        <translation>课堂</translation>
    </message>
    <message>
        <source>Ctrl+2</source>
        <translation>Ctrl+2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Connect to finish it or to roll it back.</source>
        <translation>连接后可以完成或回滚该操作。</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>The undo history of %1 is not saved on disk. Closing discards the only copy of deleted or overwritten data. Changes affected: %2.</source>
        <translation>%1 的撤销历史未保存到磁盘。关闭将丢弃已删除或被覆盖数据的唯一副本。涉及的更改：%2 项。</translation>
    </message>
    <message>
        <source>Close and discard the history</source>
        <translation>关闭并丢弃历史</translation>
    </message>
    <message>
        <source>Quit and discard the history</source>
        <translation>退出并丢弃历史</translation>
    </message>
    <message>
        <source>The lab could not be opened, because %1 is not a writable directory. Choose another one with --dir. Cause: %2</source>
        <translation>无法打开实验集群，因为 %1 不是可写的目录。请用 --dir 选择其他目录。原因：%2</translation>
    </message>
</context>
<context>
    <name>viv::CreateDialog</name>
    <message>
        <source>Create a znode below %1</source>
        <translation>在 %1 下创建节点</translation>
    </message>
    <message>
        <source>name, or a/b/name to create its parents too</source>
        <translation>名称；或 a/b/name，同时创建各级父节点</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>It is deleted when it has had no children and no change for this long</source>
        <translation>超过这段时间没有子节点也没有更改时，它会被删除</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>Ti&amp;me to live</source>
        <translation>存活时间(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;ACL</source>
        <translation>&amp;ACL</translation>
    </message>
    <message>
        <source>&amp;Value</source>
        <translation>值(&amp;V)</translation>
    </message>
    <message>
        <source>Add to pending &amp;changes</source>
        <translation>加入待提交的更改(&amp;C)</translation>
    </message>
    <message>
        <source>Collect it with other changes, and commit them together</source>
        <translation>与其他更改收集在一起，一并提交</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>&amp;Persistent</source>
        <translation>持久(&amp;P)</translation>
    </message>
    <message>
        <source>Persistent &amp;sequential</source>
        <translation>持久顺序(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Ephemeral: ends with this session</source>
        <translation>临时：随本会话结束(&amp;E)</translation>
    </message>
    <message>
        <source>Ephemeral se&amp;quential</source>
        <translation>临时顺序(&amp;Q)</translation>
    </message>
    <message>
        <source>With a &amp;time to live</source>
        <translation>带存活时间(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;With a time to live, sequential</source>
        <translation>带存活时间的顺序节点(&amp;W)</translation>
    </message>
    <message>
        <source>C&amp;ontainer: deleted after its last child</source>
        <translation>容器：最后一个子节点删除后自动删除(&amp;O)</translation>
    </message>
    <message>
        <source>0000000000 (the server counts)</source>
        <translation>0000000000（由服务器编号）</translation>
    </message>
    <message>
        <source>
Missing parents are created as persistent znodes with this ACL.</source>
        <translation>
缺少的父节点会创建为持久节点，并使用此 ACL。</translation>
    </message>
    <message>
        <source>%1 was not created: these servers do not allow znodes with a time to live. Start them with extendedTypesEnabled=true, or choose another mode.</source>
        <translation>未创建 %1：这些服务器不允许带存活时间的节点。请用 extendedTypesEnabled=true 启动它们，或选择其他模式。</translation>
    </message>
    <message>
        <source>Same as the parent</source>
        <translation>与父节点相同</translation>
    </message>
    <message>
        <source>Create the znode (Ctrl+Enter)</source>
        <translation>创建节点 (Ctrl+Enter)</translation>
    </message>
    <message>
        <source>Same as the parent: %1</source>
        <translation>与父节点相同：%1</translation>
    </message>
    <message>
        <source>%1 was not created. The parent&apos;s ACL cannot be copied without the admin permission on the parent. Choose another ACL, or authenticate as a user who has that permission.</source>
        <translation>%1 未创建。没有父节点的 admin 权限，无法复制其 ACL。请选择其他 ACL，或以拥有该权限的用户身份认证。</translation>
    </message>
    <message>
        <source>The znode has not been created. Discard the value that you typed?</source>
        <translation>节点尚未创建。要放弃已输入的值吗？</translation>
    </message>
    <message>
        <source>Discard value</source>
        <translation>放弃值</translation>
    </message>
</context>
<context>
    <name>viv::DeleteDialog</name>
    <message>
        <source>%1 marked znodes</source>
        <translation>%1 个已标记的节点</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>删除 %1？</translation>
    </message>
    <message>
        <source>&amp;Delete 1 znode</source>
        <translation>删除 1 个节点(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Delete %1 znodes</source>
        <translation>删除 %1 个节点(&amp;D)</translation>
    </message>
    <message>
        <source>Ephemerals of other sessions, which only those sessions can create again: %1.</source>
        <translation>其他会话的临时节点 %1 个，只有那些会话才能重新创建它们。</translation>
    </message>
</context>
<context>
    <name>viv::DiagnosisDialog</name>
    <message>
        <source>Steps of the diagnosis</source>
        <translation>诊断步骤</translation>
    </message>
    <message>
        <source>&amp;Again</source>
        <translation>重试(&amp;A)</translation>
    </message>
    <message>
        <source>Ce&amp;rtificate…</source>
        <translation>证书(&amp;R)…</translation>
    </message>
    <message>
        <source>Diagnosis of %1</source>
        <translation>诊断 %1</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>正在进行</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>复制为文本(&amp;C)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Trying one step after the other.</source>
        <translation>正在逐步尝试。</translation>
    </message>
    <message>
        <source>Every step passed.</source>
        <translation>所有步骤均已通过。</translation>
    </message>
    <message>
        <source>It fails at: %1.</source>
        <translation>在这一步失败：%1。</translation>
    </message>
    <message>
        <source>It works, with a warning at: %1.</source>
        <translation>可以使用，但有警告：%1。</translation>
    </message>
    <message>
        <source>%1

What to do: %2</source>
        <translation>%1

解决办法：%2</translation>
    </message>
</context>
<context>
    <name>viv::DiagnosisModel</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>SSH tunnel</source>
        <translation>SSH 隧道</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称解析</translation>
    </message>
    <message>
        <source>TCP</source>
        <translation>TCP</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>Four-letter word</source>
        <translation>四字命令</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>认证</translation>
    </message>
    <message>
        <source>First read</source>
        <translation>首次读取</translation>
    </message>
    <message>
        <source>✓ passed</source>
        <translation>✓ 通过</translation>
    </message>
    <message>
        <source>! warning</source>
        <translation>! 警告</translation>
    </message>
    <message>
        <source>✗ failed</source>
        <translation>✗ 失败</translation>
    </message>
    <message>
        <source>– skipped</source>
        <translation>– 跳过</translation>
    </message>
    <message>
        <source>Diagnosis of %1</source>
        <translation>诊断 %1</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>解决办法：%1</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>说明</translation>
    </message>
</context>
<context>
    <name>viv::DiffDialog</name>
    <message>
        <source>Comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Changes, line by line</source>
        <translation>逐行更改</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Nothing would change.</source>
        <translation>没有任何变化。</translation>
    </message>
    <message>
        <source>Places that change: %1.</source>
        <translation>有变化的位置：%1。</translation>
    </message>
</context>
<context>
    <name>viv::Dock</name>
    <message>
        <source>Put the panel “%1” away</source>
        <translation>收起面板“%1”</translation>
    </message>
    <message>
        <source>Put the panel “%1” back into the window</source>
        <translation>把面板“%1”放回窗口</translation>
    </message>
    <message>
        <source>Detach the panel “%1”</source>
        <translation>把面板“%1”移出窗口</translation>
    </message>
    <message>
        <source>Collapse the panels (Ctrl+Shift+H)</source>
        <translation>折叠面板 (Ctrl+Shift+H)</translation>
    </message>
</context>
<context>
    <name>viv::DockArea</name>
    <message>
        <source>Panels</source>
        <translation>面板</translation>
    </message>
    <message>
        <source>Show the panel “%1”</source>
        <translation>显示面板“%1”</translation>
    </message>
</context>
<context>
    <name>viv::EmptyLabBar</name>
    <message>
        <source>Copy the connect string</source>
        <translation>复制连接字符串</translation>
    </message>
    <message>
        <source>Add sample znodes</source>
        <translation>添加示例节点</translation>
    </message>
    <message>
        <source>This lab is empty. Connect string:</source>
        <translation>此实验集群为空。连接字符串：</translation>
    </message>
</context>
<context>
    <name>viv::EnsemblePanel</name>
    <message>
        <source>Lab</source>
        <translation>实验集群</translation>
    </message>
    <message>
        <source>Start all</source>
        <translation>全部启动</translation>
    </message>
    <message>
        <source>What can be done with the lab</source>
        <translation>可以对实验集群执行的操作</translation>
    </message>
    <message>
        <source>Start a lab</source>
        <translation>启动实验集群</translation>
    </message>
    <message>
        <source>Saved labs…</source>
        <translation>已保存的实验集群…</translation>
    </message>
    <message>
        <source>Show %1</source>
        <translation>显示 %1</translation>
    </message>
    <message>
        <source>LABS</source>
        <translation>实验集群</translation>
    </message>
    <message>
        <source>ATTACHED LAB · %1</source>
        <translation>外部运行的实验集群 · %1</translation>
    </message>
    <message>
        <source>LAB · %1</source>
        <translation>实验集群 · %1</translation>
    </message>
    <message>
        <source>
Another process runs it.</source>
        <translation>
由另一个进程运行。</translation>
    </message>
    <message>
        <source>Another program is using a client port of this lab.</source>
        <translation>另一个程序占用了此实验集群的客户端端口。</translation>
    </message>
    <message>
        <source>Use %1 instead</source>
        <translation>改用 %1</translation>
    </message>
    <message>
        <source>The other servers restart one by one to learn of it.</source>
        <translation>其他服务器会逐台重启，以获知它的加入。</translation>
    </message>
    <message>
        <source>An observer serves clients and does not vote. %1</source>
        <translation>观察者为客户端服务，但不投票。%1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Add the observer</source>
        <translation>添加观察者</translation>
    </message>
    <message>
        <source>Add the server</source>
        <translation>添加服务器</translation>
    </message>
    <message>
        <source>Server %1 and its folder are removed; the other servers have the same data. %2</source>
        <translation>服务器 %1 及其文件夹将被移除；其他服务器有相同的数据。%2</translation>
    </message>
    <message>
        <source>Remove server %1</source>
        <translation>移除服务器 %1</translation>
    </message>
    <message>
        <source>A lab is a ZooKeeper ensemble that runs on this machine.</source>
        <translation>实验集群是运行在这台机器上的 ZooKeeper 集群。</translation>
    </message>
</context>
<context>
    <name>viv::Exhibit</name>
    <message>
        <source>An election of ZooKeeper&apos;s servers</source>
        <translation>ZooKeeper 服务器的一次选举</translation>
    </message>
</context>
<context>
    <name>viv::FileField</name>
    <message>
        <source>Choose a folder: %1</source>
        <translation>选择文件夹：%1</translation>
    </message>
    <message>
        <source>Choose a file: %1</source>
        <translation>选择文件：%1</translation>
    </message>
    <message>
        <source>;;All files (*)</source>
        <translation>;;所有文件 (*)</translation>
    </message>
</context>
<context>
    <name>viv::Film</name>
    <message>
        <source>The film would be longer than %1 minutes. Choose a higher speed, or record a shorter time.</source>
        <translation>动画会超过 %1 分钟。请选择更快的速度，或录制较短的时间。</translation>
    </message>
    <message>
        <source>The film could not be made.</source>
        <translation>无法制作动画。</translation>
    </message>
</context>
<context>
    <name>viv::FindBar</name>
    <message>
        <source>Find in this value</source>
        <translation>在此值中查找</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <translation>上一个匹配 (Shift+F3)</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <translation>下一个匹配 (F3)</translation>
    </message>
    <message>
        <source>Close the search (Esc)</source>
        <translation>关闭查找 (Esc)</translation>
    </message>
    <message>
        <source>%1 so far…</source>
        <translation>目前 %1 个…</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>%1 of %2 or more</source>
        <translation>第 %1 个，共 %2 个以上</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>第 %1 个，共 %2 个</translation>
    </message>
    <message>
        <source>Match cas&amp;e</source>
        <translation>区分大小写(&amp;E)</translation>
    </message>
</context>
<context>
    <name>viv::HappenedView</name>
    <message>
        <source>What happened</source>
        <translation>过程</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>%1 to %2, %3</source>
        <translation>%1 到 %2，%3</translation>
    </message>
    <message>
        <source>never received</source>
        <translation>从未收到</translation>
    </message>
    <message>
        <source>%1 ms on its way</source>
        <translation>路上用时 %1 ms</translation>
    </message>
    <message>
        <source>Server &amp;%1</source>
        <translation>服务器 &amp;%1</translation>
    </message>
</context>
<context>
    <name>viv::HelpWindow</name>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>Search all pages (Ctrl+F)</source>
        <translation>搜索所有页面 (Ctrl+F)</translation>
    </message>
    <message>
        <source>Search all pages</source>
        <translation>搜索所有页面</translation>
    </message>
    <message>
        <source>Pages of the manual</source>
        <translation>手册的页面</translation>
    </message>
    <message>
        <source>Back (Alt+Left)</source>
        <translation>后退 (Alt+Left)</translation>
    </message>
    <message>
        <source>Forward (Alt+Right)</source>
        <translation>前进 (Alt+Right)</translation>
    </message>
    <message>
        <source>No page has these words.</source>
        <translation>没有页面包含这些词。</translation>
    </message>
</context>
<context>
    <name>viv::HexView</name>
    <message>
        <source>Value in hex</source>
        <translation>十六进制的值</translation>
    </message>
    <message>
        <source>Byte %1 of %2</source>
        <translation>第 %1 字节，共 %2 字节</translation>
    </message>
    <message>
        <source>%1, inserting</source>
        <translation>%1，插入</translation>
    </message>
    <message>
        <source>%1, overwriting</source>
        <translation>%1，改写</translation>
    </message>
</context>
<context>
    <name>viv::IdentitiesPage</name>
    <message>
        <source>All of them are sent to the server, and each opens the znodes whose ACL names it. Without any, this connection may do what everyone may.</source>
        <translation>所有身份都会发送给服务器，各自可打开 ACL 中列出它的节点。不填身份时，此连接只能做任何人都能做的事。</translation>
    </message>
    <message>
        <source>Without TLS or a tunnel, others on the network can read these passwords.</source>
        <translation>没有 TLS 或隧道时，网络上的其他人可以读到这些密码。</translation>
    </message>
    <message>
        <source>&amp;Add an identity</source>
        <translation>添加身份(&amp;A)</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>User of identity %1</source>
        <translation>身份 %1 的用户</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Password of identity %1</source>
        <translation>身份 %1 的密码</translation>
    </message>
    <message>
        <source>Remove identity %1</source>
        <translation>移除身份 %1</translation>
    </message>
    <message>
        <source>A digest identity needs both a user and a password.</source>
        <translation>digest 身份需要用户名和密码。</translation>
    </message>
    <message>
        <source>A user name cannot contain a colon: %1</source>
        <translation>用户名不能包含冒号：%1</translation>
    </message>
    <message>
        <source>%1 is listed twice.</source>
        <translation>%1 列出了两次。</translation>
    </message>
</context>
<context>
    <name>viv::ImageView</name>
    <message>
        <source>Value as a picture</source>
        <translation>以图片显示的值</translation>
    </message>
    <message>
        <source>This picture cannot be shown: %1.</source>
        <translation>无法显示此图片：%1。</translation>
    </message>
    <message>
        <source>%1, %2 × %3</source>
        <translation>%1，%2 × %3</translation>
    </message>
</context>
<context>
    <name>viv::InterruptionBar</name>
    <message>
        <source>Finish…</source>
        <translation>完成…</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>回滚…</translation>
    </message>
    <message>
        <source>Interrupted operation</source>
        <translation>被中断的操作</translation>
    </message>
    <message>
        <source>Leave as it is</source>
        <translation>保持现状</translation>
    </message>
    <message>
        <source>Change nothing. The part that was done remains in the undo history.</source>
        <translation>不做任何更改。已完成的部分仍保留在撤销历史中。</translation>
    </message>
    <message>
        <source>Nothing was saved that could be restored.</source>
        <translation>没有保存可供恢复的内容。</translation>
    </message>
    <message>
        <source>Znodes changed so far: %1.</source>
        <translation>已更改的节点：%1 个。</translation>
    </message>
    <message>
        <source>Unlock the connection to finish or roll back.</source>
        <translation>请先解锁连接，再完成或回滚。</translation>
    </message>
</context>
<context>
    <name>viv::Journal</name>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>value of</source>
        <translation>值</translation>
    </message>
    <message>
        <source>creation of</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>ACL of</source>
        <translation>ACL</translation>
    </message>
    <message>
        <source>ACLs of and below</source>
        <translation>自身及以下的 ACL</translation>
    </message>
    <message>
        <source>deletion of</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>return of</source>
        <translation>放回</translation>
    </message>
    <message>
        <source>quota of</source>
        <translation>配额</translation>
    </message>
    <message>
        <source>writing of</source>
        <translation>写入</translation>
    </message>
    <message>
        <source>value set, now version %1</source>
        <translation>已设置值，现为版本 %1</translation>
    </message>
    <message>
        <source>created</source>
        <translation>已创建</translation>
    </message>
    <message>
        <source>ACL set</source>
        <translation>已设置 ACL</translation>
    </message>
    <message>
        <source>ACL set: %1 znodes</source>
        <translation>已设置 ACL：%1 个节点</translation>
    </message>
    <message>
        <source>moved to %1</source>
        <translation>已移动到 %1</translation>
    </message>
    <message>
        <source>deleted</source>
        <translation>已删除</translation>
    </message>
    <message>
        <source>deleted: %1 znodes</source>
        <translation>已删除：%1 个节点</translation>
    </message>
    <message>
        <source>put back: %1 znodes</source>
        <translation>已放回：%1 个节点</translation>
    </message>
    <message>
        <source>written</source>
        <translation>已写入</translation>
    </message>
    <message>
        <source>written: %1 znodes</source>
        <translation>已写入：%1 个节点</translation>
    </message>
    <message>
        <source>quota removed</source>
        <translation>已移除配额</translation>
    </message>
    <message>
        <source>quota changed</source>
        <translation>已修改配额</translation>
    </message>
    <message>
        <source>quota set</source>
        <translation>已设置配额</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>was not there</source>
        <translation>原本不存在</translation>
    </message>
    <message>
        <source>not kept</source>
        <translation>未保留</translation>
    </message>
    <message>
        <source>%1 znodes, %2</source>
        <translation>%1 个节点，%2</translation>
    </message>
    <message>
        <source>null</source>
        <translation>null</translation>
    </message>
    <message>
        <source>being undone</source>
        <translation>正在撤销</translation>
    </message>
    <message>
        <source>undone</source>
        <translation>已撤销</translation>
    </message>
    <message>
        <source>undone in part</source>
        <translation>部分撤销</translation>
    </message>
    <message>
        <source>undid another</source>
        <translation>撤销了另一项</translation>
    </message>
    <message>
        <source>When</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>What was done</source>
        <translation>做了什么</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>Undone</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>%1 is not as this change left it: it was changed or made anew since. It stays as it is; look at it, and change it by hand.</source>
        <translation>%1 已不是这次更改之后的样子：之后又被修改或重新创建。它保持原样；请查看后手动修改。</translation>
    </message>
    <message>
        <source>%1 has gone already.</source>
        <translation>%1 已经不存在。</translation>
    </message>
    <message>
        <source>There is no change to undo.</source>
        <translation>没有可撤销的更改。</translation>
    </message>
    <message>
        <source>This change has been undone already.</source>
        <translation>这项更改已经撤销过。</translation>
    </message>
    <message>
        <source>This connection is read-only: nothing can be undone on it.</source>
        <translation>此连接是只读的：不能在其上撤销任何更改。</translation>
    </message>
    <message>
        <source>What %1 was before has not been kept.</source>
        <translation>没有保留 %1 之前的内容。</translation>
    </message>
    <message>
        <source>Another change is being undone. Try again in a moment.</source>
        <translation>正在撤销另一项更改。请稍后再试。</translation>
    </message>
    <message>
        <source>Not undone. %1</source>
        <translation>未撤销。%1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Undone in part: %1.</source>
        <translation>部分撤销：%1。</translation>
    </message>
    <message>
        <source>Undone: %1.</source>
        <translation>已撤销：%1。</translation>
    </message>
    <message>
        <source>The quota of %1 was changed since. It stays as it is.</source>
        <translation>之后有人修改了 %1 的配额。它保持原样。</translation>
    </message>
    <message>
        <source>The undo history could not be saved, so changes can be undone only while this connection is open. Cause: %1</source>
        <translation>无法保存撤销历史，因此只能在此连接保持打开期间撤销更改。原因：%1</translation>
    </message>
    <message>
        <source>Its progress could not be checked. Connect again to retry. Cause: %1</source>
        <translation>无法检查其进度。请重新连接后再试。原因：%1</translation>
    </message>
    <message>
        <source>The deletion of %1 was interrupted.</source>
        <translation>删除 %1 的操作被中断。</translation>
    </message>
    <message>
        <source>The import to %1 was interrupted.</source>
        <translation>导入到 %1 的操作被中断。</translation>
    </message>
    <message>
        <source>The copy to %1 was interrupted.</source>
        <translation>复制到 %1 的操作被中断。</translation>
    </message>
    <message>
        <source>The move to %1 was interrupted.</source>
        <translation>移动到 %1 的操作被中断。</translation>
    </message>
    <message>
        <source>The move of %1 was interrupted while the source was being deleted.</source>
        <translation>移动 %1 的操作在删除源节点时被中断。</translation>
    </message>
    <message>
        <source>The ACL change of %1 was interrupted.</source>
        <translation>修改 %1 的 ACL 的操作被中断。</translation>
    </message>
</context>
<context>
    <name>viv::LabDesk</name>
    <message>
        <source>The ports from %1 on are in use, so the lab has %2.</source>
        <translation>从 %1 开始的端口已被占用，因此实验集群使用 %2。</translation>
    </message>
    <message>
        <source>The lab “%1” is still running.</source>
        <translation>实验集群“%1”仍在运行。</translation>
    </message>
    <message>
        <source>Close the lab</source>
        <translation>关闭实验集群</translation>
    </message>
    <message>
        <source>Another client is connected to it, and would be disconnected.</source>
        <translation>另有一个客户端连接着它，其连接会断开。</translation>
    </message>
    <message>
        <source>%1 other clients are connected to it, and would be disconnected.</source>
        <translation>另有 %1 个客户端连接着它，其连接会断开。</translation>
    </message>
    <message>
        <source>Its data would be lost.</source>
        <translation>它的数据会丢失。</translation>
    </message>
    <message>
        <source>Unsaved edits and pending changes: %1.</source>
        <translation>未保存的编辑和待提交的更改：%1。</translation>
    </message>
    <message>
        <source>Close the lab “%1”? %2</source>
        <translation>关闭实验集群“%1”？%2</translation>
    </message>
    <message>
        <source>The lab is open: its servers stop for the copy, and start again.</source>
        <translation>实验集群处于打开状态：它的服务器会为复制而停止，然后重新启动。</translation>
    </message>
    <message>
        <source>The lab is open: its servers stop for a moment, and start again.</source>
        <translation>实验集群处于打开状态：它的服务器会短暂停止，然后重新启动。</translation>
    </message>
    <message>
        <source>no server answers.</source>
        <translation>没有服务器响应。</translation>
    </message>
    <message>
        <source>This lab was not saved under a name. To remove its data, delete its folder yourself.</source>
        <translation>此实验集群没有命名保存。要清除它的数据，请自行删除它的文件夹。</translation>
    </message>
</context>
<context>
    <name>viv::LabDialog</name>
    <message>
        <source>%1 copy</source>
        <translation>%1 的副本</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>起始于(&amp;F)</translation>
    </message>
    <message>
        <source>An&amp;y free ports</source>
        <translation>任意空闲端口(&amp;Y)</translation>
    </message>
    <message>
        <source>Sample &amp;znodes of a small shop</source>
        <translation>示例节点：一个小商店(&amp;Z)</translation>
    </message>
    <message>
        <source>New lab</source>
        <translation>新建实验集群</translation>
    </message>
    <message>
        <source>Clone the lab %1</source>
        <translation>克隆实验集群 %1</translation>
    </message>
    <message>
        <source>Rename the lab %1</source>
        <translation>重命名实验集群 %1</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>The unit of ZooKeeper&apos;s timeouts: a session&apos;s is 2 to 20 ticks</source>
        <translation>ZooKeeper 超时的单位：会话超时为 2 至 20 个 tick</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Client ports</source>
        <translation>客户端端口</translation>
    </message>
    <message>
        <source>&amp;Tick time</source>
        <translation>&amp;Tick 时长</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Its configuration, the services that are up, locks and orders, below /shop</source>
        <translation>在 /shop 下：商店的配置、在线的服务、锁和订单</translation>
    </message>
    <message>
        <source>&amp;Kept under this name</source>
        <translation>以此名称保留(&amp;K)</translation>
    </message>
    <message>
        <source>Tem&amp;porary: deleted when the lab is closed</source>
        <translation>临时：关闭实验集群时删除(&amp;P)</translation>
    </message>
    <message>
        <source>In &amp;memory: no files at all</source>
        <translation>在内存中：不写任何文件(&amp;M)</translation>
    </message>
    <message>
        <source>Servers that vote</source>
        <translation>参与投票的服务器</translation>
    </message>
    <message>
        <source>Observers</source>
        <translation>观察者</translation>
    </message>
    <message>
        <source>that &amp;vote, and</source>
        <translation>台投票(&amp;V)，以及</translation>
    </message>
    <message>
        <source>&amp;observers</source>
        <translation>个观察者(&amp;O)</translation>
    </message>
    <message>
        <source>First client port</source>
        <translation>第一个客户端端口</translation>
    </message>
    <message>
        <source>&amp;Start the lab</source>
        <translation>启动实验集群(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Clone</source>
        <translation>克隆(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>重命名(&amp;R)</translation>
    </message>
    <message>
        <source>Free ports are chosen when the lab is made, and kept.</source>
        <translation>创建实验集群时会选择空闲端口，并一直保留。</translation>
    </message>
    <message>
        <source>One port.</source>
        <translation>一个端口。</translation>
    </message>
    <message>
        <source>%1 to %2, one for each server.</source>
        <translation>%1 至 %2，每台服务器一个。</translation>
    </message>
    <message>
        <source>“%1” uses some of them, too, so only one of the two can run at a time.</source>
        <translation>“%1”也用到其中一些端口，因此两者不能同时运行。</translation>
    </message>
    <message>
        <source>There is a lab of this name already.</source>
        <translation>已有同名的实验集群。</translation>
    </message>
</context>
<context>
    <name>viv::LabMenu</name>
    <message>
        <source>Start all</source>
        <translation>全部启动</translation>
    </message>
    <message>
        <source>Stop all</source>
        <translation>全部停止</translation>
    </message>
    <message>
        <source>Restart all</source>
        <translation>全部重启</translation>
    </message>
    <message>
        <source>Pause all</source>
        <translation>全部暂停</translation>
    </message>
    <message>
        <source>Resume all</source>
        <translation>全部恢复</translation>
    </message>
    <message>
        <source>Crash all, as kill -9 does</source>
        <translation>使全部崩溃，如同 kill -9</translation>
    </message>
    <message>
        <source>Add a server…</source>
        <translation>添加服务器…</translation>
    </message>
    <message>
        <source>Add an observer…</source>
        <translation>添加观察者…</translation>
    </message>
    <message>
        <source>Remove a server</source>
        <translation>移除服务器</translation>
    </message>
    <message>
        <source>Browse its znodes</source>
        <translation>浏览它的节点</translation>
    </message>
    <message>
        <source>Add sample znodes</source>
        <translation>添加示例节点</translation>
    </message>
    <message>
        <source>Copy the connect string</source>
        <translation>复制连接字符串</translation>
    </message>
    <message>
        <source>Open the folder</source>
        <translation>打开文件夹</translation>
    </message>
    <message>
        <source>New lab…</source>
        <translation>新建实验集群…</translation>
    </message>
    <message>
        <source>Saved labs…</source>
        <translation>已保存的实验集群…</translation>
    </message>
    <message>
        <source>Wipe its data…</source>
        <translation>清除数据…</translation>
    </message>
    <message>
        <source>Run it in this window</source>
        <translation>改为在此窗口中运行</translation>
    </message>
    <message>
        <source>Close it here; its servers keep running</source>
        <translation>在此关闭；服务器继续运行</translation>
    </message>
    <message>
        <source>Close this lab</source>
        <translation>关闭此实验集群</translation>
    </message>
    <message>
        <source>Observer %1…</source>
        <translation>观察者 %1…</translation>
    </message>
    <message>
        <source>Server %1…</source>
        <translation>服务器 %1…</translation>
    </message>
</context>
<context>
    <name>viv::LabRemovalDialog</name>
    <message>
        <source>Reading its contents…</source>
        <translation>正在读取其中的内容…</translation>
    </message>
    <message>
        <source>What is deleted</source>
        <translation>将删除的内容</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>What is kept</source>
        <translation>将保留的内容</translation>
    </message>
    <message>
        <source>Not the lab&apos;s: kept</source>
        <translation>不属于实验集群：保留</translation>
    </message>
    <message>
        <source>&amp;Wipe its data</source>
        <translation>清除数据(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Delete the lab</source>
        <translation>删除实验集群(&amp;D)</translation>
    </message>
    <message>
        <source>Wipe the data of %1?</source>
        <translation>清除 %1 的数据？</translation>
    </message>
    <message>
        <source>Delete the lab %1?</source>
        <translation>删除实验集群 %1？</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Its servers start empty, with the same ports and settings.</source>
        <translation>它的服务器会以空数据启动，端口和设置不变。</translation>
    </message>
    <message>
        <source>Its servers and their settings are deleted, and the folder %1 if nothing else is in it.</source>
        <translation>它的服务器及其设置会被删除；文件夹 %1 中若没有其他内容，也会一并删除。</translation>
    </message>
    <message>
        <source>They are running: they stop for this, and start again.</source>
        <translation>服务器正在运行：它们会为此停止，然后重新启动。</translation>
    </message>
    <message>
        <source>They are running, and are stopped first.</source>
        <translation>服务器正在运行，会先停止。</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>此操作无法撤销。</translation>
    </message>
    <message>
        <source>It has no znodes.</source>
        <translation>其中没有节点。</translation>
    </message>
    <message>
        <source>1 znode is deleted.</source>
        <translation>将删除 1 个节点。</translation>
    </message>
    <message>
        <source>%1 znodes are deleted.</source>
        <translation>将删除 %1 个节点。</translation>
    </message>
    <message>
        <source>Their values: %1.</source>
        <translation>它们的值：%1。</translation>
    </message>
    <message>
        <source>Its contents cannot be read: %1</source>
        <translation>无法读取其中的内容：%1</translation>
    </message>
</context>
<context>
    <name>viv::LabsDialog</name>
    <message>
        <source>Saved labs</source>
        <translation>已保存的实验集群</translation>
    </message>
    <message>
        <source>&amp;New lab…</source>
        <translation>新建实验集群(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>打开(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Clone…</source>
        <translation>克隆(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Rename…</source>
        <translation>重命名(&amp;R)…</translation>
    </message>
    <message>
        <source>&amp;Wipe…</source>
        <translation>清除数据(&amp;W)…</translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation>删除(&amp;D)…</translation>
    </message>
    <message>
        <source>Labs that you keep under a name appear here, with everything that was written to them.</source>
        <translation>以名称保留的实验集群及其中写入的全部内容会显示在这里。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Process %1 has it open. You can open it here too, and change it once it is closed there.</source>
        <translation>进程 %1 已打开它。您也可以在这里打开它；在那边关闭之后才能更改它。</translation>
    </message>
</context>
<context>
    <name>viv::LabsModel</name>
    <message>
        <source>open here</source>
        <translation>已在此打开</translation>
    </message>
    <message>
        <source>open in process %1</source>
        <translation>已由进程 %1 打开</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>已关闭</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>尚无</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Client ports</source>
        <translation>客户端端口</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Written</source>
        <translation>写入时间</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>%1 and 1 observer</source>
        <translation>%1 台和 1 个观察者</translation>
    </message>
    <message>
        <source>%1 and %2 observers</source>
        <translation>%1 台和 %2 个观察者</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>One server alone: when it fails, no other takes over.</source>
        <translation>只有一台服务器：它出现故障时，没有别的服务器接替。</translation>
    </message>
    <message>
        <source>A quorum needs both: when one fails, the lab stops serving. With three, one may fail.</source>
        <translation>法定人数需要两台都在：有一台出现故障，实验集群就停止服务。三台则允许一台故障。</translation>
    </message>
    <message>
        <source>%1 of %2 make a quorum: one may fail.</source>
        <translation>%2 台中的 %1 台即构成法定人数：允许一台故障。</translation>
    </message>
    <message>
        <source>%1 of %2 make a quorum: %3 may fail.</source>
        <translation>%2 台中的 %1 台即构成法定人数：允许 %3 台故障。</translation>
    </message>
    <message>
        <source>%1 An even number gains nothing.</source>
        <translation>%1 凑成偶数并无好处。</translation>
    </message>
</context>
<context>
    <name>viv::LeaveDialog</name>
    <message>
        <source>Labs are running</source>
        <translation>实验集群正在运行</translation>
    </message>
    <message>
        <source>If you stop them, their data is kept, and programs that use them are disconnected.</source>
        <translation>如果停止，它们的数据会保留，正在使用它们的程序会断开连接。</translation>
    </message>
    <message>
        <source>If you leave them running, each lab moves into a process of its own. Its servers restart at the same ports, so programs reconnect by themselves and keep their sessions. Vivarium shows the labs again at its next start.</source>
        <translation>如果让它们继续运行，每个实验集群会移到自己的进程中。服务器在原来的端口上重启，因此程序会自动重连并保留会话。Vivarium 下次启动时会再次显示这些实验集群。</translation>
    </message>
    <message>
        <source>They cannot be left running: this needs the program viv, which is not installed.</source>
        <translation>无法让它们继续运行：这需要程序 viv，但它没有安装。</translation>
    </message>
    <message>
        <source>These end in any case, and their data is lost: %1.</source>
        <translation>以下实验集群无论如何都会结束，数据会丢失：%1。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>&amp;Leave them running</source>
        <translation>让它们继续运行(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Stop them</source>
        <translation>停止它们(&amp;S)</translation>
    </message>
    <message>
        <source>Leave “%1” running</source>
        <translation>让“%1”继续运行</translation>
    </message>
    <message>
        <source>&amp;Leave selected labs running</source>
        <translation>让选中的实验集群继续运行(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Stop all labs</source>
        <translation>停止所有实验集群(&amp;S)</translation>
    </message>
</context>
<context>
    <name>viv::LessonMenu</name>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Choose a lesson, or play freely</source>
        <translation>选择课程，或自由实验</translation>
    </message>
    <message>
        <source>&amp;Free play</source>
        <translation>自由实验(&amp;F)</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1. %2</translation>
    </message>
    <message>
        <source>&amp;Open a lesson…</source>
        <translation>打开课程(&amp;O)…</translation>
    </message>
    <message>
        <source>Lesson %1 of %2</source>
        <translation>第 %1 课，共 %2 课</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>and %1 more.</source>
        <translation>另有 %1 处。</translation>
    </message>
    <message>
        <source>%1 is no lesson yet. %2</source>
        <translation>%1 中的课程还有错误。%2</translation>
    </message>
    <message>
        <source>Open a lesson</source>
        <translation>打开课程</translation>
    </message>
    <message>
        <source>Lessons (*.yaml *.yml)</source>
        <translation>课程 (*.yaml *.yml)</translation>
    </message>
</context>
<context>
    <name>viv::LessonPanel</name>
    <message>
        <source>Steps</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>第 %1 步</translation>
    </message>
    <message>
        <source>Answer %1</source>
        <translation>答案 %1</translation>
    </message>
    <message>
        <source>You have gone your own way. Try whatever you like.</source>
        <translation>您已离开课程，可以随意尝试。</translation>
    </message>
    <message>
        <source>&amp;Back to the lesson</source>
        <translation>回到课程(&amp;B)</translation>
    </message>
    <message>
        <source>S&amp;how the answer</source>
        <translation>显示答案(&amp;H)</translation>
    </message>
    <message>
        <source>Next &amp;lesson</source>
        <translation>下一课(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Continue →</source>
        <translation>继续(&amp;C) →</translation>
    </message>
    <message>
        <source>What the lesson says</source>
        <translation>课程内容</translation>
    </message>
</context>
<context>
    <name>viv::LessonQuestion</name>
    <message>
        <source>Before you go on</source>
        <translation>先想一想</translation>
    </message>
    <message>
        <source>Count hands</source>
        <translation>统计举手人数</translation>
    </message>
    <message>
        <source>Count hands for each answer before it is shown</source>
        <translation>显示答案之前，先统计每个答案的举手人数</translation>
    </message>
    <message>
        <source>Answer (%1)</source>
        <translation>作答 (%1)</translation>
    </message>
    <message>
        <source>Hands for “%1”</source>
        <translation>选“%1”的举手人数</translation>
    </message>
    <message>
        <source>Right. %1</source>
        <translation>正确。%1</translation>
    </message>
    <message>
        <source>The answer is “%1”. %2</source>
        <translation>答案是“%1”。%2</translation>
    </message>
    <message>
        <source>%1 has %2</source>
        <translation>%1 得 %2</translation>
    </message>
    <message>
        <source>%1 hands up: %2</source>
        <translation>%1 人举手：%2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
</context>
<context>
    <name>viv::LetterDialog</name>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>zxid</source>
        <translation>zxid</translation>
    </message>
    <message>
        <source>round</source>
        <translation>轮次</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>the list of all servers</source>
        <translation>全部服务器的列表</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>what it carries</source>
        <translation>消息携带的内容</translation>
    </message>
    <message>
        <source>%1 to %2, %3</source>
        <translation>%1 到 %2，%3</translation>
    </message>
    <message>
        <source>A message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Sent at %1, and never received.</source>
        <translation>于 %1 发出，始终无人收到。</translation>
    </message>
    <message>
        <source>Sent at %1, received %2 later.</source>
        <translation>于 %1 发出，%2 后收到。</translation>
    </message>
    <message>
        <source>&amp;Caused by: %1</source>
        <translation>起因：%1(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Led to: %1</source>
        <translation>后续：%1(&amp;L)</translation>
    </message>
    <message>
        <source>No message made the server send it: its time had come, or a client asked.</source>
        <translation>不是由别的消息引起的：到了发送时间，或是客户端提出了请求。</translation>
    </message>
    <message>
        <source>It made the other server send %1 messages.</source>
        <translation>它使对方发出了 %1 条消息。</translation>
    </message>
    <message>
        <source>before: %1</source>
        <translation>之前：%1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
</context>
<context>
    <name>viv::LinkStrip</name>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>C&amp;hange…</source>
        <translation>更改(&amp;H)…</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>诊断(&amp;D)…</translation>
    </message>
    <message>
        <source>State of the connection</source>
        <translation>连接状态</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Close the message about the lost session</source>
        <translation>关闭关于会话丢失的消息</translation>
    </message>
    <message>
        <source>The server has refused an identity. %1. Open the connection again with another one.</source>
        <translation>服务器拒绝了一个身份。%1。请用其他身份重新打开连接。</translation>
    </message>
    <message>
        <source>Disconnected for %1</source>
        <translation>已断开 %1</translation>
    </message>
    <message>
        <source>Not connected yet, for %1</source>
        <translation>尚未连接，已等待 %1</translation>
    </message>
    <message>
        <source>%1; %2.</source>
        <translation>%1；%2。</translation>
    </message>
    <message>
        <source>The session is kept until its timeout of %1 is over.</source>
        <translation>会话会保留到它的超时 %1 结束。</translation>
    </message>
    <message>
        <source>The session may have expired; the next server will tell.</source>
        <translation>会话可能已过期；连上下一台服务器后便知。</translation>
    </message>
    <message>
        <source>Session %1 has expired. A new session has taken its place, with the same watches.</source>
        <translation>会话 %1 已过期。新会话已取代它，监视保持不变。</translation>
    </message>
    <message>
        <source>No ephemerals were created in it here.</source>
        <translation>此会话没有在这里创建过临时节点。</translation>
    </message>
    <message>
        <source>Its ephemerals are gone (%1): %2</source>
        <translation>它的临时节点已消失（%1）：%2</translation>
    </message>
    <message>
        <source> and more</source>
        <translation> 等</translation>
    </message>
</context>
<context>
    <name>viv::LockButton</name>
    <message>
        <source>until %1</source>
        <translation>到 %1</translation>
    </message>
    <message>
        <source>unlocked</source>
        <translation>已解锁</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Unlocked %1. Click to lock this connection again, or to keep it unlocked for longer.</source>
        <translation>已解锁，%1。单击可重新锁定此连接，或延长解锁时间。</translation>
    </message>
    <message>
        <source>This connection is read-only. Click to unlock it for some minutes.</source>
        <translation>此连接是只读的。单击可解锁几分钟。</translation>
    </message>
    <message>
        <source>&amp;Lock it again now</source>
        <translation>立即重新锁定(&amp;L)</translation>
    </message>
    <message>
        <source>Unlock for &amp;%1 minutes</source>
        <translation>解锁 &amp;%1 分钟</translation>
    </message>
</context>
<context>
    <name>viv::LogModel</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>What it says</source>
        <translation>内容</translation>
    </message>
</context>
<context>
    <name>viv::LogPanel</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Filter the log (Ctrl+F)</source>
        <translation>筛选日志 (Ctrl+F)</translation>
    </message>
    <message>
        <source>Words to filter the log by</source>
        <translation>用来筛选日志的词</translation>
    </message>
    <message>
        <source>All lines</source>
        <translation>所有行</translation>
    </message>
    <message>
        <source>Elections</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>警告和错误</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Lines to filter the log by</source>
        <translation>用来筛选日志的行类别</translation>
    </message>
    <message>
        <source>Server to filter the log by</source>
        <translation>用来筛选日志的服务器</translation>
    </message>
    <message>
        <source>Clear the log</source>
        <translation>清空日志</translation>
    </message>
    <message>
        <source>Show all lines</source>
        <translation>显示所有行</translation>
    </message>
    <message>
        <source>No line matches the filter.</source>
        <translation>没有符合筛选条件的行。</translation>
    </message>
    <message>
        <source>Messages of the lab&apos;s servers appear here.</source>
        <translation>实验集群中服务器的消息会显示在这里。</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>Server %1</source>
        <translation>服务器 %1</translation>
    </message>
</context>
<context>
    <name>viv::MainWindow</name>
    <message>
        <source>Vivarium</source>
        <translation>Vivarium</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>正在进行</translation>
    </message>
    <message>
        <source>Start a lab</source>
        <translation>启动实验集群</translation>
    </message>
    <message>
        <source>Start three servers on this machine (Ctrl+Shift+L)</source>
        <translation>在这台机器上启动三台服务器 (Ctrl+Shift+L)</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Connect to a ZooKeeper (Ctrl+O)</source>
        <translation>连接到 ZooKeeper (Ctrl+O)</translation>
    </message>
    <message>
        <source>Next theme (Ctrl+Shift+D)</source>
        <translation>下一个主题 (Ctrl+Shift+D)</translation>
    </message>
    <message>
        <source>Menu (Alt+M)</source>
        <translation>菜单 (Alt+M)</translation>
    </message>
    <message>
        <source>The saved connection %1 was removed.</source>
        <translation>已移除保存的连接 %1。</translation>
    </message>
    <message>
        <source>Put it back</source>
        <translation>放回</translation>
    </message>
    <message>
        <source>%1 – Vivarium</source>
        <translation>%1 – Vivarium</translation>
    </message>
    <message>
        <source>Unsaved edits and pending changes: %1. Save or commit them, or close the connection without saving.</source>
        <translation>未保存的编辑和待提交的更改：%1。请保存或提交它们，或不保存而关闭连接。</translation>
    </message>
    <message>
        <source>Close without saving</source>
        <translation>不保存并关闭</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Unsaved edits and pending changes: %1. Save or commit them, or close without saving.</source>
        <translation>未保存的编辑和待提交的更改：%1。请保存或提交它们，或不保存而关闭。</translation>
    </message>
    <message>
        <source>&amp;Labs</source>
        <translation>实验集群(&amp;L)</translation>
    </message>
    <message>
        <source>Start a &amp;lab</source>
        <translation>启动实验集群(&amp;L)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+L</source>
        <translation>Ctrl+Shift+L</translation>
    </message>
    <message>
        <source>&amp;New lab…</source>
        <translation>新建实验集群(&amp;N)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+N</source>
        <translation>Ctrl+Shift+N</translation>
    </message>
    <message>
        <source>&amp;Saved labs…</source>
        <translation>已保存的实验集群(&amp;S)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+O</source>
        <translation>Ctrl+Shift+O</translation>
    </message>
    <message>
        <source>&amp;Panels</source>
        <translation>面板(&amp;P)</translation>
    </message>
    <message>
        <source>Go to the she&amp;ll</source>
        <translation>前往 Shell(&amp;L)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+T</source>
        <translation>Ctrl+Shift+T</translation>
    </message>
    <message>
        <source>The shell needs a connection. Connect, or start a lab.</source>
        <translation>Shell 需要一个连接。请连接，或启动实验集群。</translation>
    </message>
    <message>
        <source>&amp;Hide or show all panels</source>
        <translation>隐藏或显示所有面板(&amp;H)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+H</source>
        <translation>Ctrl+Shift+H</translation>
    </message>
    <message>
        <source>&amp;Reset the places of the panels</source>
        <translation>重置面板的位置(&amp;R)</translation>
    </message>
    <message>
        <source>Co&amp;mmands…</source>
        <translation>命令(&amp;M)…</translation>
    </message>
    <message>
        <source>Ctrl+K</source>
        <translation>Ctrl+K</translation>
    </message>
    <message>
        <source>&amp;Settings…</source>
        <translation>设置(&amp;S)…</translation>
    </message>
    <message>
        <source>Ctrl+,</source>
        <translation>Ctrl+,</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>Ctrl+F1</source>
        <translation>Ctrl+F1</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Alt+M</source>
        <translation>Alt+M</translation>
    </message>
    <message>
        <source>&amp;Connection</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Connect…</source>
        <translation>连接(&amp;C)…</translation>
    </message>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>&amp;Next connection</source>
        <translation>下一个连接(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous connection</source>
        <translation>上一个连接(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Diagnose this connection…</source>
        <translation>诊断此连接(&amp;D)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+I</source>
        <translation>Ctrl+Shift+I</translation>
    </message>
    <message>
        <source>Certificate of the &amp;server…</source>
        <translation>服务器证书(&amp;S)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+R</source>
        <translation>Ctrl+Shift+R</translation>
    </message>
    <message>
        <source>Close &amp;this connection</source>
        <translation>关闭此连接(&amp;T)</translation>
    </message>
    <message>
        <source>Ctrl+W</source>
        <translation>Ctrl+W</translation>
    </message>
    <message>
        <source>&amp;Znode</source>
        <translation>节点(&amp;Z)</translation>
    </message>
    <message>
        <source>&amp;Create a znode…</source>
        <translation>创建节点(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Delete the znode…</source>
        <translation>删除节点(&amp;D)…</translation>
    </message>
    <message>
        <source>&amp;Save the value</source>
        <translation>保存值(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Look at the changes, then save…</source>
        <translation>查看更改后保存(&amp;L)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+S</source>
        <translation>Ctrl+Shift+S</translation>
    </message>
    <message>
        <source>&amp;Add the value to the pending changes</source>
        <translation>把值加入待提交的更改(&amp;A)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+P</source>
        <translation>Ctrl+Shift+P</translation>
    </message>
    <message>
        <source>&amp;Undo the last change</source>
        <translation>撤销上一次更改(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>刷新(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Find and go</source>
        <translation>查找和前往(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Find here</source>
        <translation>在此查找(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Search znodes…</source>
        <translation>搜索节点(&amp;S)…</translation>
    </message>
    <message>
        <source>Ctrl+Shift+F</source>
        <translation>Ctrl+Shift+F</translation>
    </message>
    <message>
        <source>Filter the &amp;log</source>
        <translation>筛选日志(&amp;L)</translation>
    </message>
    <message>
        <source>Go to a &amp;path</source>
        <translation>前往路径(&amp;P)</translation>
    </message>
    <message>
        <source>Ctrl+L</source>
        <translation>Ctrl+L</translation>
    </message>
    <message>
        <source>Go to the &amp;tree</source>
        <translation>前往树(&amp;T)</translation>
    </message>
    <message>
        <source>Ctrl+T</source>
        <translation>Ctrl+T</translation>
    </message>
    <message>
        <source>Th&amp;eme</source>
        <translation>主题(&amp;E)</translation>
    </message>
    <message>
        <source>L&amp;ight</source>
        <translation>浅色(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>深色(&amp;D)</translation>
    </message>
    <message>
        <source>Hi&amp;gh contrast</source>
        <translation>高对比度(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Next theme</source>
        <translation>下一个主题(&amp;N)</translation>
    </message>
    <message>
        <source>Ctrl+Shift+D</source>
        <translation>Ctrl+Shift+D</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>open connection</source>
        <translation>打开的连接</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>打开 %1</translation>
    </message>
    <message>
        <source>Open the lab %1</source>
        <translation>打开实验集群 %1</translation>
    </message>
    <message>
        <source>bookmark</source>
        <translation>书签</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>What they do</source>
        <translation>作用</translation>
    </message>
    <message>
        <source>Find any action, connection, lab or znode</source>
        <translation>查找任何操作、连接、实验集群或节点</translation>
    </message>
    <message>
        <source>en</source>
        <comment>the folder of resources/help with the pages in this language</comment>
        <translation>zh_CN</translation>
    </message>
    <message>
        <source>Browse</source>
        <translation>浏览</translation>
    </message>
    <message>
        <source>Ctrl+1</source>
        <translation>Ctrl+1</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>viv::ManualView</name>
    <message>
        <source>Page of the manual</source>
        <translation>手册页面</translation>
    </message>
    <message>
        <source>The manual has no page “%1”.</source>
        <translation>手册中没有页面“%1”。</translation>
    </message>
</context>
<context>
    <name>viv::NodePage</name>
    <message>
        <source>&amp;Authenticate…</source>
        <translation>认证(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save this value over the version that was read (Ctrl+S)</source>
        <translation>保存此值，覆盖所读取的版本 (Ctrl+S)</translation>
    </message>
    <message>
        <source>Dis&amp;card</source>
        <translation>放弃(&amp;C)</translation>
    </message>
    <message>
        <source>Discard the edits and show the value on the server</source>
        <translation>放弃编辑，显示服务器上的值</translation>
    </message>
    <message>
        <source>Other ways to save</source>
        <translation>其他保存方式</translation>
    </message>
    <message>
        <source>&amp;Look at the changes, then save…</source>
        <translation>查看更改后保存(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Add it to the pending changes</source>
        <translation>加入待提交的更改(&amp;A)</translation>
    </message>
    <message>
        <source>Add the &amp;deletion of this znode to the pending changes</source>
        <translation>把删除此节点加入待提交的更改(&amp;D)</translation>
    </message>
    <message>
        <source>Save to a &amp;file…</source>
        <translation>保存到文件(&amp;F)…</translation>
    </message>
    <message>
        <source>Load &amp;from a file…</source>
        <translation>从文件载入(&amp;F)…</translation>
    </message>
    <message>
        <source>Read-only connection.</source>
        <translation>只读连接。</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Value, stat, ACL and quota</source>
        <translation>值、Stat、ACL 和配额</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Stat</source>
        <translation>Stat</translation>
    </message>
    <message>
        <source>ACL</source>
        <translation>ACL</translation>
    </message>
    <message>
        <source>Quota</source>
        <translation>配额</translation>
    </message>
    <message>
        <source>Parts of the znode</source>
        <translation>节点的各部分</translation>
    </message>
    <message>
        <source>Choose a znode in the tree to see its value, stat and ACL.</source>
        <translation>在树中选择一个节点，即可查看它的值、Stat 和 ACL。</translation>
    </message>
    <message>
        <source>%1 was deleted by somebody else. What you typed is still here; create the znode again to keep it.</source>
        <translation>%1 已被他人删除。您输入的内容还在这里；要保留它，请重新创建该节点。</translation>
    </message>
    <message>
        <source>%1 has been deleted.</source>
        <translation>%1 已被删除。</translation>
    </message>
    <message>
        <source>%1 is protected: its ACL lets only certain identities read it.</source>
        <translation>%1 受保护：它的 ACL 只允许特定身份读取。</translation>
    </message>
    <message>
        <source>%1 is protected: its ACL does not let %2 read it, or the password is wrong.</source>
        <translation>%1 受保护：它的 ACL 不允许 %2 读取，或者密码有误。</translation>
    </message>
    <message>
        <source>changed on the server</source>
        <translation>服务器上已更改</translation>
    </message>
    <message>
        <source>edited</source>
        <translation>已编辑</translation>
    </message>
    <message>
        <source>Save the value of %1 to a file</source>
        <translation>把 %1 的值保存到文件</translation>
    </message>
    <message>
        <source>%1 written to %2</source>
        <translation>%1 已写入 %2</translation>
    </message>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Load the value of %1 from a file</source>
        <translation>从文件载入 %1 的值</translation>
    </message>
    <message>
        <source>%1 could not be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>it is larger than any server takes</source>
        <translation>它超过了任何服务器所能接受的大小</translation>
    </message>
    <message>
        <source>Changes of %1, version %2</source>
        <translation>%1 的更改，版本 %2</translation>
    </message>
    <message>
        <source>&amp;Save these changes</source>
        <translation>保存这些更改(&amp;S)</translation>
    </message>
    <message>
        <source>Another value of %1 is pending: what this one changes</source>
        <translation>%1 已有另一个待提交的值：这个值与它的差别</translation>
    </message>
    <message>
        <source>&amp;Keep this one instead</source>
        <translation>改为保留这个(&amp;K)</translation>
    </message>
    <message>
        <source>Added. Pending changes: %1. Commit or discard them below, under Changes.</source>
        <translation>已加入。待提交的更改：%1。请在下方的“更改”中提交或放弃。</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>Stop merging and keep the edits</source>
        <translation>停止合并并保留编辑</translation>
    </message>
    <message>
        <source>merging…</source>
        <translation>正在合并…</translation>
    </message>
    <message>
        <source>Save your changes to this value?</source>
        <translation>要保存对此值的更改吗？</translation>
    </message>
    <message>
        <source>Save value</source>
        <translation>保存值</translation>
    </message>
</context>
<context>
    <name>viv::NodeTree</name>
    <message>
        <source>Znodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Znodes appear here. Connect to a ZooKeeper, or start a lab.</source>
        <translation>节点会显示在这里。请连接到 ZooKeeper，或启动实验集群。</translation>
    </message>
    <message>
        <source>%1 marked</source>
        <translation>已标记 %1 个</translation>
    </message>
    <message>
        <source>ZNODES</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Filter the names of this branch (Ctrl+J)</source>
        <translation>筛选子节点名称 (Ctrl+J)</translation>
    </message>
    <message>
        <source>Create a znode here (Ctrl+N)</source>
        <translation>在此创建节点 (Ctrl+N)</translation>
    </message>
    <message>
        <source>Delete this znode (Del)</source>
        <translation>删除此节点 (Del)</translation>
    </message>
    <message>
        <source>Read this branch again (F5)</source>
        <translation>重新读取此子树 (F5)</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>The server has refused the identity. Connect again with another user or password.</source>
        <translation>服务器拒绝了该身份。请用其他用户或密码重新连接。</translation>
    </message>
    <message>
        <source>No server answers yet. %1

Check the hosts and ports, and that a server is running there. Vivarium keeps trying.</source>
        <translation>还没有服务器响应。%1

请检查主机和端口，并确认那里有服务器在运行。Vivarium 会继续尝试。</translation>
    </message>
    <message>
        <source>“%1” is not a path: %2</source>
        <translation>“%1”不是路径：%2</translation>
    </message>
    <message>
        <source>Filter the children of %1</source>
        <translation>筛选 %1 的子节点</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 has %2 children: about %3 would be fetched.</source>
        <translation>%1 有 %2 个子节点：大约要获取 %3。</translation>
    </message>
    <message>
        <source>&amp;Load %1 names</source>
        <translation>载入 %1 个名称(&amp;L)</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>暂不</translation>
    </message>
    <message>
        <source>Loading the children of %1: %2</source>
        <translation>正在载入 %1 的子节点：%2</translation>
    </message>
    <message>
        <source>%1 is protected: its ACL does not let this connection list its children.</source>
        <translation>%1 受保护：它的 ACL 不允许此连接列出子节点。</translation>
    </message>
    <message>
        <source>&amp;Authenticate…</source>
        <translation>认证(&amp;A)…</translation>
    </message>
    <message>
        <source>Nothing is marked. Mark znodes with the space bar first, or with Ctrl and a click.</source>
        <translation>没有已标记的节点。请先用空格键或 Ctrl+单击标记节点。</translation>
    </message>
    <message>
        <source>Create a znode here…</source>
        <translation>在此创建节点…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>删除…</translation>
    </message>
    <message>
        <source>Delete the %1 marked…</source>
        <translation>删除已标记的 %1 个…</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>剪切</translation>
    </message>
    <message>
        <source>Paste below…</source>
        <translation>粘贴到下面…</translation>
    </message>
    <message>
        <source>Duplicate…</source>
        <translation>创建副本…</translation>
    </message>
    <message>
        <source>Rename or move…</source>
        <translation>重命名或移动…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>Mark</source>
        <translation>标记</translation>
    </message>
    <message>
        <source>Pin</source>
        <translation>固定</translation>
    </message>
    <message>
        <source>Authenticate…</source>
        <translation>认证…</translation>
    </message>
    <message>
        <source>Text, easy to compare (*.txt);;JSON (*.json)</source>
        <translation>文本，便于比较 (*.txt);;JSON (*.json)</translation>
    </message>
    <message>
        <source>There are no znodes on the clipboard. Copy some first: Ctrl+C in a tree.</source>
        <translation>剪贴板上没有节点。请先在树中用 Ctrl+C 复制。</translation>
    </message>
    <message>
        <source>The connection that these znodes are of is closed. Open it, and copy them again.</source>
        <translation>这些节点所属的连接已关闭。请打开它，然后重新复制。</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>复制 %1</translation>
    </message>
    <message>
        <source>&amp;Show the plan</source>
        <translation>显示计划(&amp;S)</translation>
    </message>
    <message>
        <source>It is there already.</source>
        <translation>它已经在那里。</translation>
    </message>
    <message>
        <source>Rename or move %1</source>
        <translation>重命名或移动 %1</translation>
    </message>
    <message>
        <source>This is where it is now. Type another name or path.</source>
        <translation>它现在就在这里。请输入别的名称或路径。</translation>
    </message>
    <message>
        <source>A znode cannot be moved below itself.</source>
        <translation>节点不能移动到自己下面。</translation>
    </message>
    <message>
        <source>%1 was not moved: a znode cannot be moved below itself. Copy it instead.</source>
        <translation>未移动 %1：节点不能移动到自己下面。请改用复制。</translation>
    </message>
    <message>
        <source>Reading %1: %2 znodes so far.</source>
        <translation>正在读取 %1：目前 %2 个节点。</translation>
    </message>
    <message>
        <source>Deleting what was moved: %1 of %2.</source>
        <translation>正在删除已移动的节点：%1 / %2。</translation>
    </message>
    <message>
        <source>It was stopped.</source>
        <translation>操作已被停止。</translation>
    </message>
    <message>
        <source>znodes</source>
        <translation>znodes</translation>
    </message>
    <message>
        <source>Export %1</source>
        <translation>导出 %1</translation>
    </message>
    <message>
        <source>Exported to %1: %2 znodes. %3</source>
        <translation>已导出到 %1：%2 个节点。%3</translation>
    </message>
    <message>
        <source>Import a branch</source>
        <translation>导入子树</translation>
    </message>
    <message>
        <source>Exported branches (*.txt *.json);;All files (*)</source>
        <translation>导出的子树 (*.txt *.json);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Import %1 znodes</source>
        <translation>导入 %1 个节点</translation>
    </message>
    <message>
        <source>The file contains protected data, and only you can read it. Values that are not public: %1. ACLs with password digests: %2.</source>
        <translation>该文件包含受保护的数据，只有你可以读取。非公开的值：%1 个。含密码摘要的 ACL：%2 个。</translation>
    </message>
    <message>
        <source>The file now contains other subtrees. Import it again.</source>
        <translation>该文件现在包含其他子树。请重新导入。</translation>
    </message>
    <message>
        <source>Znodes may remain at %1, which could not be listed after the move. Cause: %2</source>
        <translation>移动后无法列出 %1，其中可能仍有节点。原因：%2</translation>
    </message>
    <message>
        <source>The source is on another connection and is not deleted. To delete it, repeat the move.</source>
        <translation>源位于另一个连接上，不会被删除。要删除它，请再次移动。</translation>
    </message>
    <message>
        <source>Delete the source of the move?</source>
        <translation>删除此次移动的源节点？</translation>
    </message>
    <message>
        <source>&amp;Delete the source</source>
        <translation>删除源节点(&amp;D)</translation>
    </message>
    <message>
        <source>The copy is on another connection and is not checked again.</source>
        <translation>副本位于另一个连接上，不会再次检查。</translation>
    </message>
    <message>
        <source>The connection has been closed.</source>
        <translation>连接已关闭。</translation>
    </message>
    <message>
        <source>The operation was already complete.</source>
        <translation>该操作此前已经完成。</translation>
    </message>
    <message>
        <source>The plan of this operation was not saved. Start the operation again.</source>
        <translation>此操作的计划未保存。请重新开始该操作。</translation>
    </message>
</context>
<context>
    <name>viv::NoteLine</name>
    <message>
        <source>To the note before (Alt+Page up)</source>
        <translation>到上一条注释 (Alt+Page up)</translation>
    </message>
    <message>
        <source>To the next note (Alt+Page down)</source>
        <translation>到下一条注释 (Alt+Page down)</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>注释</translation>
    </message>
    <message>
        <source>What is to be seen here?</source>
        <translation>这里该看什么？</translation>
    </message>
    <message>
        <source>Remove this note</source>
        <translation>删除此注释</translation>
    </message>
</context>
<context>
    <name>viv::NoticeBar</name>
    <message>
        <source>Notice</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>Close the notice</source>
        <translation>关闭通知</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>viv::OpenLab</name>
    <message>
        <source>temporary</source>
        <translation>临时</translation>
    </message>
    <message>
        <source>in memory</source>
        <translation>在内存中</translation>
    </message>
    <message>
        <source>the new lab</source>
        <translation>新的实验集群</translation>
    </message>
    <message>
        <source>&amp;Start all</source>
        <translation>全部启动(&amp;S)</translation>
    </message>
    <message>
        <source>Another program is using a client port of this lab.</source>
        <translation>另一个程序正在使用此实验集群的某个客户端端口。</translation>
    </message>
</context>
<context>
    <name>viv::OwnedDialog</name>
    <message>
        <source>Ephemerals of the session</source>
        <translation>会话的临时节点</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Go to it</source>
        <translation>前往该节点(&amp;G)</translation>
    </message>
    <message>
        <source>Ephemerals of session %1</source>
        <translation>会话 %1 的临时节点</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>This window&apos;s own session. Asking the server…</source>
        <translation>这是此窗口自己的会话。正在询问服务器…</translation>
    </message>
    <message>
        <source>This window&apos;s own session. Ephemerals: %1.</source>
        <translation>这是此窗口自己的会话。临时节点：%1 个。</translation>
    </message>
    <message>
        <source>Servers do not list the ephemerals of other sessions, so all znodes are searched: %1 so far.</source>
        <translation>服务器不会列出其他会话的临时节点，因此要搜索所有节点：目前 %1 个。</translation>
    </message>
    <message>
        <source>Stopped after %1 znodes, and there are more. These were found.</source>
        <translation>搜索 %1 个节点后停止，还有更多。以下是已找到的。</translation>
    </message>
    <message>
        <source>Stopped. These were found.</source>
        <translation>已停止。以下是已找到的。</translation>
    </message>
    <message>
        <source>%1 These were found before.</source>
        <translation>%1 以下是此前找到的。</translation>
    </message>
    <message>
        <source>All %1 znodes were searched.</source>
        <translation>已搜索全部 %1 个节点。</translation>
    </message>
    <message>
        <source>%1 znodes were searched; %2 could not be listed, and may hide more.</source>
        <translation>已搜索 %1 个节点；有 %2 个无法列出，其中可能还有。</translation>
    </message>
</context>
<context>
    <name>viv::PendingChanges</name>
    <message>
        <source>This connection is read-only: nothing is kept to be written on it.</source>
        <translation>此连接是只读的：不会保留任何要写入它的更改。</translation>
    </message>
    <message>
        <source>The pending changes are being written. Try again in a moment.</source>
        <translation>正在写入待提交的更改。请稍后再试。</translation>
    </message>
    <message>
        <source>There are %1 pending changes already. Write or discard them first.</source>
        <translation>已有 %1 项待提交的更改。请先写入或放弃它们。</translation>
    </message>
    <message>
        <source>All pending values together would be larger than a server takes at once. Write or discard them first.</source>
        <translation>所有待提交的值合计会超过服务器一次所能接受的大小。请先写入或放弃它们。</translation>
    </message>
    <message>
        <source>Nothing was written. %1</source>
        <translation>没有写入任何内容。%1</translation>
    </message>
    <message>
        <source>set the value</source>
        <translation>设置值</translation>
    </message>
    <message>
        <source>create</source>
        <translation>创建</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>version %1, %2 → %3</source>
        <translation>版本 %1，%2 → %3</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
</context>
<context>
    <name>viv::PlaceDialog</name>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Znodes there belong to the servers.</source>
        <translation>那里的节点属于服务器自身。</translation>
    </message>
    <message>
        <source>Destination &amp;path:</source>
        <translation>目标路径(&amp;P)：</translation>
    </message>
</context>
<context>
    <name>viv::PreviewDialog</name>
    <message>
        <source>ephemeral</source>
        <translation>临时</translation>
    </message>
    <message>
        <source>protected: children unknown</source>
        <translation>受保护：子节点未知</translation>
    </message>
    <message>
        <source>exists again: stays</source>
        <translation>又存在了：保留</translation>
    </message>
    <message>
        <source>changed since: stays</source>
        <translation>之后有更改：保留</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>ephemeral: cannot return</source>
        <translation>临时：无法放回</translation>
    </message>
    <message>
        <source>is the very same znode: stays</source>
        <translation>是同一个节点：保留</translation>
    </message>
    <message>
        <source>there already</source>
        <translation>已在那里</translation>
    </message>
    <message>
        <source>exists with another value</source>
        <translation>已存在，值不同</translation>
    </message>
    <message>
        <source>exists with another ACL</source>
        <translation>已存在，ACL 不同</translation>
    </message>
    <message>
        <source>exists with another value and ACL</source>
        <translation>已存在，值和 ACL 不同</translation>
    </message>
    <message>
        <source>exists, may not be read: stays</source>
        <translation>已存在，无权读取：保留</translation>
    </message>
    <message>
        <source>The first znodes</source>
        <translation>前面的节点</translation>
    </message>
    <message>
        <source>&amp;Copy as a script</source>
        <translation>复制为脚本(&amp;C)</translation>
    </message>
    <message>
        <source>Com&amp;pare…</source>
        <translation>比较(&amp;P)…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Type %1 to go on</source>
        <translation>输入 %1 以继续</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>How the chosen one differs from what is to be written</source>
        <translation>所选节点与将要写入的内容有何不同</translation>
    </message>
    <message>
        <source>Counting what lies below: %1 so far.</source>
        <translation>正在统计下级节点：目前 %1 个。</translation>
    </message>
    <message>
        <source>Type %1 to delete that many znodes</source>
        <translation>输入 %1，即要删除的节点数</translation>
    </message>
    <message>
        <source>Znodes: %1.</source>
        <translation>节点：%1 个。</translation>
    </message>
    <message>
        <source>It has no children.</source>
        <translation>它没有子节点。</translation>
    </message>
    <message>
        <source>%1 znodes lie below it.</source>
        <translation>它下面有 %1 个节点。</translation>
    </message>
    <message>
        <source>%1 znodes and %2 below them.</source>
        <translation>%1 个节点，以及它们下面的 %2 个。</translation>
    </message>
    <message>
        <source>Together %1.</source>
        <translation>合计 %1。</translation>
    </message>
    <message>
        <source>Ephemeral: %1.</source>
        <translation>临时节点：%1 个。</translation>
    </message>
    <message>
        <source>Protected, so that what lies below them is not known: %1.</source>
        <translation>受保护，因而不知其下有什么：%1 个。</translation>
    </message>
    <message>
        <source>The list shows the first %1.</source>
        <translation>列表只显示前 %1 个。</translation>
    </message>
    <message>
        <source>Cannot be fully restored: %1.</source>
        <translation>无法完全恢复：%1 个。</translation>
    </message>
    <message>
        <source>new</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>There already: %1.</source>
        <translation>已在那里：%1 个。</translation>
    </message>
    <message>
        <source>Too large to be undone: keeping it takes %1 of memory, and there are %2. Copy first what you may need.</source>
        <translation>太大，无法撤销：保留它需要 %1 内存，而现有 %2。请先复制可能需要的内容。</translation>
    </message>
    <message>
        <source>&amp;Keep what was there, to undo this later: %1 of memory</source>
        <translation>保留原有内容，以便日后撤销：占用内存 %1(&amp;K)</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>此操作无法撤销。</translation>
    </message>
    <message>
        <source>%1 of %2 done.</source>
        <translation>已完成 %1 / %2。</translation>
    </message>
    <message>
        <source>Failed: %1.</source>
        <translation>失败：%1 个。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>There are more than %1 znodes: choose a smaller branch.</source>
        <translation>节点超过 %1 个：请选择较小的子树。</translation>
    </message>
    <message>
        <source>Stopped; the rest is as it was.</source>
        <translation>已停止；其余保持原样。</translation>
    </message>
    <message>
        <source>Kept, because something below them stayed: %1.</source>
        <translation>因下面有节点留下而保留：%1 个。</translation>
    </message>
    <message>
        <source>What failed</source>
        <translation>失败的节点</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>&amp;Copy the report</source>
        <translation>复制报告(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Retry</source>
        <translation>重试(&amp;R)</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>ACL to apply</source>
        <translation>将应用的 ACL</translation>
    </message>
    <message>
        <source>Show a new plan for the znodes that remain</source>
        <translation>为剩余的节点显示新的计划</translation>
    </message>
    <message>
        <source>Over&amp;write 1 changed znode</source>
        <translation>覆盖 1 个有差异的节点(&amp;W)</translation>
    </message>
    <message>
        <source>Over&amp;write %1 changed znodes</source>
        <translation>覆盖 %1 个有差异的节点(&amp;W)</translation>
    </message>
    <message>
        <source>The connection was lost. The operation resumes after reconnecting.</source>
        <translation>连接已断开。重新连接后操作将继续。</translation>
    </message>
    <message>
        <source>Znodes that remain: %1.</source>
        <translation>剩余节点：%1 个。</translation>
    </message>
</context>
<context>
    <name>viv::ProgressChart</name>
    <message>
        <source>%d s</source>
        <translation>%d s</translation>
    </message>
</context>
<context>
    <name>viv::Question</name>
    <message>
        <source>Not now</source>
        <translation>暂不</translation>
    </message>
</context>
<context>
    <name>viv::QuietMessage</name>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>What was done</source>
        <translation>刚才完成的操作</translation>
    </message>
</context>
<context>
    <name>viv::QuotaPage</name>
    <message>
        <source>&amp;Set the quota</source>
        <translation>设置配额(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Remove the quota</source>
        <translation>移除配额(&amp;R)</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>无限制</translation>
    </message>
    <message>
        <source>Soft limit of znodes</source>
        <translation>节点数软限制</translation>
    </message>
    <message>
        <source>Hard limit of znodes</source>
        <translation>节点数硬限制</translation>
    </message>
    <message>
        <source>Soft limit of bytes</source>
        <translation>字节数软限制</translation>
    </message>
    <message>
        <source>Hard limit of bytes</source>
        <translation>字节数硬限制</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Soft limit</source>
        <translation>软限制</translation>
    </message>
    <message>
        <source>Hard limit</source>
        <translation>硬限制</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Read-only connection.</source>
        <translation>只读连接。</translation>
    </message>
    <message>
        <source>The root and ZooKeeper&apos;s own znodes cannot have a quota.</source>
        <translation>根节点和 ZooKeeper 自己的节点不能设置配额。</translation>
    </message>
    <message>
        <source>Reading the quota…</source>
        <translation>正在读取配额…</translation>
    </message>
    <message>
        <source>%1 has a quota.</source>
        <translation>%1 有配额。</translation>
    </message>
    <message>
        <source>The quota was not changed. %1</source>
        <translation>未修改配额。%1</translation>
    </message>
    <message>
        <source>The number of znodes (%1) exceeds the hard limit of %2.</source>
        <translation>节点数 (%1) 超过了硬限制 %2。</translation>
    </message>
    <message>
        <source>The number of znodes (%1) exceeds the soft limit of %2.</source>
        <translation>节点数 (%1) 超过了软限制 %2。</translation>
    </message>
    <message>
        <source>The number of bytes (%1) exceeds the hard limit of %2.</source>
        <translation>字节数 (%1) 超过了硬限制 %2。</translation>
    </message>
    <message>
        <source>The number of bytes (%1) exceeds the soft limit of %2.</source>
        <translation>字节数 (%1) 超过了软限制 %2。</translation>
    </message>
    <message>
        <source>%1 has no quota. A quota limits the number of znodes in a subtree and the size of their values.</source>
        <translation>%1 没有配额。配额限制子树中的节点数及其值的大小。</translation>
    </message>
    <message>
        <source>Limits take effect only on servers with enforceQuota=true, which is off by default. Those servers log a warning above a soft limit and refuse writes above a hard limit.</source>
        <translation>限制只在设置了 enforceQuota=true 的服务器上生效（默认关闭）。超过软限制时，这些服务器会在日志中发出警告；超过硬限制时会拒绝写入。</translation>
    </message>
    <message>
        <source>Set the quota of this subtree?</source>
        <translation>要设置此子树的配额吗？</translation>
    </message>
    <message>
        <source>Set quota</source>
        <translation>设置配额</translation>
    </message>
    <message>
        <source>Remove the quota of this subtree?</source>
        <translation>要移除此子树的配额吗？</translation>
    </message>
    <message>
        <source>Remove quota</source>
        <translation>移除配额</translation>
    </message>
</context>
<context>
    <name>viv::RecordMenu</name>
    <message>
        <source>&amp;Recording</source>
        <translation>录制(&amp;R)</translation>
    </message>
    <message>
        <source>Keep what happened, open it again, and show it to others</source>
        <translation>保存整个过程，以便重新打开或给别人看</translation>
    </message>
    <message>
        <source>&amp;Open a recording…</source>
        <translation>打开录制文件(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Save as a recording…</source>
        <translation>另存为录制文件(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Compare with another…</source>
        <translation>与另一个对照(&amp;C)…</translation>
    </message>
    <message>
        <source>Compare with another recording</source>
        <translation>与另一个录制对照</translation>
    </message>
    <message>
        <source>&amp;Export a picture, a film or a page…</source>
        <translation>导出图片、动画或网页(&amp;E)…</translation>
    </message>
    <message>
        <source>Notes that no file has</source>
        <translation>未保存的注释</translation>
    </message>
    <message>
        <source>Notes on what is in the classroom would be lost. Save it as a recording to keep them.</source>
        <translation>课堂中的注释将会丢失。要保留它们，请另存为录制文件。</translation>
    </message>
    <message>
        <source>&amp;Go on without saving</source>
        <translation>不保存并继续(&amp;G)</translation>
    </message>
    <message>
        <source>Recordings (*.jsonl *.jsonl.gz);;All files (*)</source>
        <translation>录制文件 (*.jsonl *.jsonl.gz);;所有文件 (*)</translation>
    </message>
    <message>
        <source>Open a recording</source>
        <translation>打开录制文件</translation>
    </message>
    <message>
        <source>Save as a recording</source>
        <translation>另存为录制文件</translation>
    </message>
    <message>
        <source>Recordings (*.jsonl);;Packed recordings (*.jsonl.gz)</source>
        <translation>录制文件 (*.jsonl);;压缩的录制文件 (*.jsonl.gz)</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Page that plays in a browser (*.html)</source>
        <translation>在浏览器中播放的网页 (*.html)</translation>
    </message>
    <message>
        <source>Picture of this moment (*.png)</source>
        <translation>此刻的图片 (*.png)</translation>
    </message>
    <message>
        <source>Drawing of this moment (*.svg)</source>
        <translation>此刻的矢量图 (*.svg)</translation>
    </message>
    <message>
        <source>Film (*.gif)</source>
        <translation>动画 (*.gif)</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>%1 was not written: its name says not as what. Let it end in .html, .gif, .png or .svg.</source>
        <translation>未写入 %1：从文件名看不出格式。请让它以 .html、.gif、.png 或 .svg 结尾。</translation>
    </message>
    <message>
        <source>A page holds %1 events, and this recording has %2. Record a shorter time.</source>
        <translation>一个网页最多容纳 %1 个事件，而此录制有 %2 个。请录制较短的时间。</translation>
    </message>
    <message>
        <source>An election</source>
        <translation>一次选举</translation>
    </message>
    <message>
        <source>This Vivarium was built without giflib, and makes no films.</source>
        <translation>此 Vivarium 构建时没有 giflib，无法制作动画。</translation>
    </message>
    <message>
        <source>Making the film…</source>
        <translation>正在制作动画…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>viv::RemainderDialog</name>
    <message>
        <source>Incomplete move</source>
        <translation>移动未全部完成</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>modified after it was copied</source>
        <translation>复制后被修改</translation>
    </message>
    <message>
        <source>not copied</source>
        <translation>未复制</translation>
    </message>
    <message>
        <source>Znodes that remain at %1: %2. Not copied: %3. Modified after they were copied: %4. Copied, but not deleted: %5.</source>
        <translation>%1 中剩余的节点：%2 个。未复制：%3 个。复制后被修改：%4 个。已复制但未删除：%5 个。</translation>
    </message>
    <message>
        <source>To transfer the rest, repeat the move. Ephemeral znodes cannot be moved.</source>
        <translation>要转移其余节点，请再次移动。临时节点无法移动。</translation>
    </message>
    <message>
        <source>Znodes that differ from the destination</source>
        <translation>与目标不一致的节点</translation>
    </message>
</context>
<context>
    <name>viv::Scrubber</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>viv::SearchPanel</name>
    <message>
        <source>What was found</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>正在进行</translation>
    </message>
    <message>
        <source>Znode</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Results appear here. Enter opens one in the tree.</source>
        <translation>结果会显示在这里。按 Enter 可在树中打开。</translation>
    </message>
    <message>
        <source>Search for</source>
        <translation>搜索内容</translation>
    </message>
    <message>
        <source>Below this znode</source>
        <translation>在此节点下</translation>
    </message>
    <message>
        <source>&amp;Names</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>Val&amp;ues</source>
        <translation>值(&amp;U)</translation>
    </message>
    <message>
        <source>Regular e&amp;xpression</source>
        <translation>正则表达式(&amp;X)</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>区分大小写(&amp;C)</translation>
    </message>
    <message>
        <source>How many znodes to search at most</source>
        <translation>最多搜索多少个节点</translation>
    </message>
    <message>
        <source> znodes</source>
        <translation> 个节点</translation>
    </message>
    <message>
        <source>How many megabytes of values to read at most</source>
        <translation>最多读取多少兆字节的值</translation>
    </message>
    <message>
        <source> MB</source>
        <translation> MB</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>搜索(&amp;S)</translation>
    </message>
    <message>
        <source>At most</source>
        <translation>最多</translation>
    </message>
    <message>
        <source>There is no connection to search. Connect, or start a lab.</source>
        <translation>没有可搜索的连接。请连接，或启动实验集群。</translation>
    </message>
    <message>
        <source>“%1” is not a path: %2</source>
        <translation>“%1”不是路径：%2</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>in the name</source>
        <translation>在名称中</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>找到 %1 个</translation>
    </message>
    <message>
        <source>%1 znodes searched</source>
        <translation>已搜索 %1 个节点</translation>
    </message>
    <message>
        <source>%1 of values read</source>
        <translation>已读取 %1 的值</translation>
    </message>
    <message>
        <source>%1 protected</source>
        <translation>%1 个受保护</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>complete</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>stopped at the limit of znodes: raise the limit to find the rest</source>
        <translation>达到节点数上限而停止：提高上限可找到其余的</translation>
    </message>
    <message>
        <source>stopped at the limit of values: raise the limit to find the rest</source>
        <translation>达到值大小上限而停止：提高上限可找到其余的</translation>
    </message>
    <message>
        <source>too many to show them all: search for something more specific</source>
        <translation>结果太多，无法全部显示：请搜索更具体的内容</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>没有匹配项。</translation>
    </message>
    <message>
        <source>No znode name matches. Select Values to search the values too.</source>
        <translation>没有匹配的节点名称。选中“值”可同时搜索节点的值。</translation>
    </message>
</context>
<context>
    <name>viv::ServerCard</name>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Pause, or resume</source>
        <translation>暂停或恢复</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Crash, as kill -9 does</source>
        <translation>使其崩溃，如同 kill -9</translation>
    </message>
    <message>
        <source>Copy this server&apos;s address</source>
        <translation>复制此服务器的地址</translation>
    </message>
    <message>
        <source>Open this server&apos;s folder</source>
        <translation>打开此服务器的文件夹</translation>
    </message>
    <message>
        <source>epoch %1   zxid %2</source>
        <translation>纪元 %1   zxid %2</translation>
    </message>
    <message>
        <source>   observer</source>
        <translation>   观察者</translation>
    </message>
    <message>
        <source>Client port %1, quorum port %2, election port %3</source>
        <translation>客户端端口 %1，quorum 端口 %2，选举端口 %3</translation>
    </message>
    <message>
        <source>Server %1: %2</source>
        <translation>服务器 %1：%2</translation>
    </message>
    <message>
        <source>Server %1, %2
%3
Clients at %4
Double click: its page</source>
        <translation>服务器 %1，%2
%3
客户端连接 %4
双击：打开它的页面</translation>
    </message>
    <message>
        <source>%1, server %2</source>
        <translation>%1，服务器 %2</translation>
    </message>
    <message>
        <source>&amp;Open its page…</source>
        <translation>打开它的页面(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Copy its address</source>
        <translation>复制它的地址(&amp;C)</translation>
    </message>
    <message>
        <source>Open its &amp;folder</source>
        <translation>打开它的文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Remove it…</source>
        <translation>移除它(&amp;R)…</translation>
    </message>
    <message>
        <source>port %1   zxid %2</source>
        <translation>端口 %1   zxid %2</translation>
    </message>
</context>
<context>
    <name>viv::ServerPage</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>Server %1 of %2</source>
        <translation>服务器 %1，属于 %2</translation>
    </message>
    <message>
        <source>What is known of the server</source>
        <translation>关于此服务器的信息</translation>
    </message>
    <message>
        <source>What it does</source>
        <translation>它在做什么</translation>
    </message>
    <message>
        <source>What</source>
        <translation>项目</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>Who is connected</source>
        <translation>已连接的客户端</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>会话</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>已接收</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>已发送</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>&amp;Now</source>
        <translation>当前(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Connections</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>Con&amp;figuration</source>
        <translation>配置(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Log</source>
        <translation>日志(&amp;L)</translation>
    </message>
    <message>
        <source>Server %1 · %2</source>
        <translation>服务器 %1 · %2</translation>
    </message>
    <message>
        <source>The configuration appears here while the server runs.</source>
        <translation>服务器运行时，配置会显示在这里。</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>served at %1:%2</source>
        <translation>在 %1:%2 提供服务</translation>
    </message>
    <message>
        <source>not served</source>
        <translation>不提供服务</translation>
    </message>
    <message>
        <source>Ports between servers</source>
        <translation>服务器之间的端口</translation>
    </message>
    <message>
        <source>quorum %1, election %2</source>
        <translation>quorum %1，选举 %2</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>Zxid</source>
        <translation>zxid</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>server %1</source>
        <translation>服务器 %1</translation>
    </message>
    <message>
        <source>Followers in step</source>
        <translation>已同步的 Follower</translation>
    </message>
    <message>
        <source>Running for</source>
        <translation>已运行</translation>
    </message>
    <message>
        <source>%1 ms on average, %2 to %3</source>
        <translation>平均 %1 ms，%2 至 %3</translation>
    </message>
    <message>
        <source>Requests waiting</source>
        <translation>等待中的请求</translation>
    </message>
    <message>
        <source>Sessions of the lab</source>
        <translation>实验集群的会话</translation>
    </message>
    <message>
        <source>Connections here</source>
        <translation>此处的连接</translation>
    </message>
    <message>
        <source>Watches</source>
        <translation>监视</translation>
    </message>
    <message>
        <source>Znodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>%1, of them %2 ephemeral</source>
        <translation>%1 个，其中临时节点 %2 个</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
</context>
<context>
    <name>viv::ServersModel</name>
    <message>
        <source>Server %1, %2, zxid %3</source>
        <translation>服务器 %1，%2，zxid %3</translation>
    </message>
</context>
<context>
    <name>viv::Session</name>
    <message>
        <source>The znode /shop exists already, so nothing was added.</source>
        <translation>节点 /shop 已存在，因此没有添加任何内容。</translation>
    </message>
    <message>
        <source>%1 (production): %2</source>
        <translation>%1（生产环境）：%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>viv::Settings</name>
    <message>
        <source>The settings in %1 cannot be written, so what you change now is not saved. Make the folder writable, or choose another one with --settings.</source>
        <translation>无法写入 %1 中的设置，因此您现在所做的更改不会保存。请使该文件夹可写，或用 --settings 指定其他文件夹。</translation>
    </message>
    <message>
        <source>The settings in %1 could not be written, so your last change holds only until you quit. Free some space on the disk, or make the file writable; then make the change again.</source>
        <translation>无法写入 %1 中的设置，因此您最后一次更改只在退出之前有效。请释放一些磁盘空间，或使该文件可写，然后再更改一次。</translation>
    </message>
    <message>
        <source>The settings file %1 has been corrected. Restart Vivarium to use it. Until then, your changes are not saved.</source>
        <translation>设置文件 %1 已改正。请重启 Vivarium 以使用它。在此之前，您的更改不会保存。</translation>
    </message>
    <message>
        <source>The settings file is left unchanged, so your changes are not saved. Correct it and restart Vivarium, or choose another folder with --settings.</source>
        <translation>设置文件保持原样，因此您的更改不会保存。请改正后重启 Vivarium，或用 --settings 选择其他文件夹。</translation>
    </message>
    <message>
        <source>Until then, connections open read-only, because the file may mark them as production.</source>
        <translation>在此之前，连接以只读方式打开，因为文件中可能将它们标记为生产环境。</translation>
    </message>
    <message>
        <source>This setting is ignored.</source>
        <translation>已忽略此设置。</translation>
    </message>
</context>
<context>
    <name>viv::SettingsDialog</name>
    <message>
        <source>&amp;Reset all</source>
        <translation>全部重置(&amp;R)</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>LOOK</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>Lan&amp;guage</source>
        <translation>语言(&amp;G)</translation>
    </message>
    <message>
        <source>as in the system</source>
        <translation>与系统相同</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>High contrast</source>
        <translation>高对比度</translation>
    </message>
    <message>
        <source>Motion</source>
        <translation>动效</translation>
    </message>
    <message>
        <source>&amp;Animate what is in progress</source>
        <translation>为进行中的操作显示动画(&amp;A)</translation>
    </message>
    <message>
        <source>Font size of &amp;values</source>
        <translation>值的字号(&amp;V)</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>ZNODES</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>&amp;Watch for changes of</source>
        <translation>监视更改的范围(&amp;W)</translation>
    </message>
    <message>
        <source>no znodes</source>
        <translation>不监视</translation>
    </message>
    <message>
        <source>znodes in sight</source>
        <translation>可见的节点</translation>
    </message>
    <message>
        <source>pinned znodes</source>
        <translation>固定的节点</translation>
    </message>
    <message>
        <source>Ask before &amp;loading more than</source>
        <translation>子节点过多时先询问，超过(&amp;L)</translation>
    </message>
    <message>
        <source> children</source>
        <translation> 个子节点</translation>
    </message>
    <message>
        <source>Show only the &amp;beginning of values over</source>
        <translation>值过大时只显示开头，超过(&amp;B)</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Show the &amp;changes before a value is saved</source>
        <translation>保存值之前显示更改(&amp;C)</translation>
    </message>
    <message>
        <source>Type the &amp;name to delete</source>
        <translation>删除时要求输入名称(&amp;N)</translation>
    </message>
    <message>
        <source>on production connections</source>
        <translation>在生产环境的连接上</translation>
    </message>
    <message>
        <source>always</source>
        <translation>总是</translation>
    </message>
    <message>
        <source>CONNECTIONS AND LABS</source>
        <translation>连接与实验集群</translation>
    </message>
    <message>
        <source>&amp;Session timeout of new connections</source>
        <translation>新连接的会话超时(&amp;S)</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>F&amp;older of labs</source>
        <translation>实验集群的文件夹(&amp;O)</translation>
    </message>
    <message>
        <source>the default folder</source>
        <translation>默认文件夹</translation>
    </message>
    <message>
        <source>These settings are saved in %1</source>
        <translation>这些设置保存在 %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Reset to the default: %1</source>
        <translation>恢复默认值：%1</translation>
    </message>
    <message>
        <source> kB</source>
        <translation> kB</translation>
    </message>
</context>
<context>
    <name>viv::Shell</name>
    <message>
        <source>A session has expired, and another one was opened: watches and ephemerals that it had from here are gone.</source>
        <translation>有一个会话已过期，并已建立新的会话：它在这里的监视和临时节点都已消失。</translation>
    </message>
    <message>
        <source>The session has ended. Nobody knows whether the command was carried out.</source>
        <translation>会话已结束。无法得知命令是否已执行。</translation>
    </message>
    <message>
        <source>There is no connection. connect HOST:PORT opens one, and so does Ctrl+O.</source>
        <translation>没有连接。可用 connect HOST:PORT 或 Ctrl+O 打开一个。</translation>
    </message>
    <message>
        <source>This changes the members of %1. Enter the same line again to do it.</source>
        <translation>这会更改 %1 的成员。再次输入同一行即执行。</translation>
    </message>
    <message>
        <source>Cancelled before it began.</source>
        <translation>尚未开始就已取消。</translation>
    </message>
    <message>
        <source>This is the ACL of %1, version %2, which you had not seen. Enter the same line again to overwrite it.</source>
        <translation>这是 %1 的 ACL，版本 %2，您此前没有看过。再次输入同一行即覆盖它。</translation>
    </message>
    <message>
        <source>This is the value of %1, version %2, which you had not seen. Enter the same line again to overwrite it.</source>
        <translation>这是 %1 的值，版本 %2，您此前没有看过。再次输入同一行即覆盖它。</translation>
    </message>
    <message>
        <source>%1 Enter the same line again to do that.</source>
        <translation>%1 再次输入同一行即执行。</translation>
    </message>
    <message>
        <source>Cancelled: nothing was changed.</source>
        <translation>已取消：没有任何更改。</translation>
    </message>
    <message>
        <source>There is nothing to delete.</source>
        <translation>没有可删除的内容。</translation>
    </message>
    <message>
        <source>Another connection has come to the front: nothing was deleted.</source>
        <translation>另一个连接已切换到前面：没有删除任何内容。</translation>
    </message>
    <message>
        <source>-R shows here what it will change, each znode in the version that it has then: leave -v out.</source>
        <translation>-R 会在这里列出将要更改的内容，各节点以当时的版本为准：请去掉 -v。</translation>
    </message>
    <message>
        <source>and more than can be shown</source>
        <translation>以及无法全部显示的更多内容</translation>
    </message>
    <message>
        <source>%1 children: too many to search</source>
        <translation>%1 个子节点：太多，无法搜索</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
</context>
<context>
    <name>viv::ShellPanel</name>
    <message>
        <source>Command</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>正在进行</translation>
    </message>
    <message>
        <source>Leave the command (Esc)</source>
        <translation>中止命令 (Esc)</translation>
    </message>
    <message>
        <source>Copy what is selected, or everything</source>
        <translation>复制所选内容；未选择时复制全部</translation>
    </message>
    <message>
        <source>Clear what was printed</source>
        <translation>清空输出</translation>
    </message>
    <message>
        <source>No connection ›</source>
        <translation>无连接 ›</translation>
    </message>
    <message>
        <source>%1, read-only ›</source>
        <translation>%1，只读 ›</translation>
    </message>
    <message>
        <source>PRODUCTION · %1 ›</source>
        <translation>生产环境 · %1 ›</translation>
    </message>
    <message>
        <source>%1 ›</source>
        <translation>%1 ›</translation>
    </message>
    <message>
        <source>connect HOST:PORT opens a connection</source>
        <translation>connect HOST:PORT 可打开连接</translation>
    </message>
    <message>
        <source>A command, as in ls /</source>
        <translation>输入命令，例如 ls /</translation>
    </message>
    <message>
        <source>Pasted lines left: %1. Enter runs one and shows the next; Escape discards them.</source>
        <translation>剩余的粘贴行：%1。Enter 执行一行并显示下一行；Esc 放弃它们。</translation>
    </message>
    <message>
        <source>Nothing was deleted.</source>
        <translation>没有删除任何内容。</translation>
    </message>
    <message>
        <source>Deleted: %1.</source>
        <translation>已删除：%1 个。</translation>
    </message>
    <message>
        <source>No ACL was changed.</source>
        <translation>没有更改任何 ACL。</translation>
    </message>
    <message>
        <source>ACLs changed: %1.</source>
        <translation>已更改 ACL：%1 个。</translation>
    </message>
</context>
<context>
    <name>viv::StageActs</name>
    <message>
        <source>&amp;Start it</source>
        <translation>启动(&amp;S)</translation>
    </message>
    <message>
        <source>Alt+S</source>
        <translation>Alt+S</translation>
    </message>
    <message>
        <source>S&amp;top it</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>Alt+T</source>
        <translation>Alt+T</translation>
    </message>
    <message>
        <source>&amp;Crash it, as kill -9 does</source>
        <translation>使其崩溃，如同 kill -9(&amp;C)</translation>
    </message>
    <message>
        <source>Alt+X</source>
        <translation>Alt+X</translation>
    </message>
    <message>
        <source>&amp;Pause it, or let it go on</source>
        <translation>暂停或恢复(&amp;P)</translation>
    </message>
    <message>
        <source>Alt+P</source>
        <translation>Alt+P</translation>
    </message>
    <message>
        <source>Cut it &amp;off from all others, or join it again</source>
        <translation>与其他服务器隔离，或重新连接(&amp;O)</translation>
    </message>
    <message>
        <source>Alt+O</source>
        <translation>Alt+O</translation>
    </message>
    <message>
        <source>&amp;Join all links again</source>
        <translation>恢复全部连接(&amp;J)</translation>
    </message>
    <message>
        <source>Alt+J</source>
        <translation>Alt+J</translation>
    </message>
    <message>
        <source>Start &amp;all servers</source>
        <translation>启动全部服务器(&amp;A)</translation>
    </message>
    <message>
        <source>Alt+A</source>
        <translation>Alt+A</translation>
    </message>
    <message>
        <source>Create a &amp;znode</source>
        <translation>创建节点(&amp;Z)</translation>
    </message>
    <message>
        <source>Alt+Z</source>
        <translation>Alt+Z</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Cut the link to %1</source>
        <translation>切断与 %1 的连接</translation>
    </message>
    <message>
        <source>Join the link to %1 again</source>
        <translation>恢复与 %1 的连接</translation>
    </message>
    <message>
        <source>&amp;Links</source>
        <translation>连接(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Wipe its disk</source>
        <translation>清空其磁盘(&amp;W)</translation>
    </message>
    <message>
        <source>Alt+W</source>
        <translation>Alt+W</translation>
    </message>
    <message>
        <source>Give it a n&amp;ewer zxid than all others</source>
        <translation>让它的 zxid 比所有服务器都新(&amp;E)</translation>
    </message>
    <message>
        <source>Alt+E</source>
        <translation>Alt+E</translation>
    </message>
    <message>
        <source>Wipe the disk of server %1? What the others have it takes from them when it starts; what only it has is lost.</source>
        <translation>清空服务器 %1 的磁盘吗？其他服务器上有的内容，启动时会从它们那里取回；只有它才有的内容将会丢失。</translation>
    </message>
    <message>
        <source>W&amp;ipe it</source>
        <translation>清空(&amp;I)</translation>
    </message>
    <message>
        <source>What is t&amp;his?</source>
        <translation>这是什么？(&amp;H)</translation>
    </message>
</context>
<context>
    <name>viv::StageView</name>
    <message>
        <source>Stage</source>
        <translation>舞台</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>Election, round %1</source>
        <translation>选举，第 %1 轮</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>没有 Leader</translation>
    </message>
    <message>
        <source>Discovery: a new epoch</source>
        <translation>发现：新的纪元</translation>
    </message>
    <message>
        <source>Synchronisation, epoch %1</source>
        <translation>同步，纪元 %1</translation>
    </message>
    <message>
        <source>Broadcast, epoch %1</source>
        <translation>广播，纪元 %1</translation>
    </message>
    <message>
        <source>simulated time, %1</source>
        <translation>虚拟时间，%1</translation>
    </message>
    <message>
        <source>live, %1 behind</source>
        <translation>实时，延后 %1</translation>
    </message>
    <message>
        <source>live, %1</source>
        <translation>实时，%1</translation>
    </message>
    <message>
        <source>Server %1, %2</source>
        <translation>服务器 %1，%2</translation>
    </message>
    <message>
        <source>epoch %1   zxid %2</source>
        <translation>纪元 %1   zxid %2</translation>
    </message>
    <message>
        <source>asked once a second: votes and messages are not known</source>
        <translation>每秒询问一次：看不到选票和消息</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>It sends its vote again in %1, and then after twice as long.</source>
        <translation>%1 后它会重发选票，之后每次间隔加倍。</translation>
    </message>
    <message>
        <source>recorded, %1</source>
        <translation>录制，%1</translation>
    </message>
</context>
<context>
    <name>viv::StatModel</name>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>a moment</source>
        <translation>片刻</translation>
    </message>
    <message>
        <source>%1 seconds</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 minutes</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 hours</source>
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>%1 days</source>
        <translation>%1 天</translation>
    </message>
    <message>
        <source>epoch %1, counter %2</source>
        <translation>纪元 %1，计数 %2</translation>
    </message>
    <message>
        <source>never (made with the ensemble)</source>
        <translation>从未（随集群创建）</translation>
    </message>
    <message>
        <source>%1, %2 ago</source>
        <translation>%1，%2前</translation>
    </message>
    <message>
        <source>none: persistent</source>
        <translation>无：持久节点</translation>
    </message>
    <message>
        <source>none: container</source>
        <translation>无：容器节点</translation>
    </message>
    <message>
        <source>none: expires with its time to live</source>
        <translation>无：存活时间结束后过期</translation>
    </message>
    <message>
        <source>session %1</source>
        <translation>会话 %1</translation>
    </message>
    <message>
        <source>the transaction that created it</source>
        <translation>创建它的事务</translation>
    </message>
    <message>
        <source>the last one that changed its value</source>
        <translation>最后一次修改其值的事务</translation>
    </message>
    <message>
        <source>the last one that added or deleted a child</source>
        <translation>最后一次添加或删除子节点的事务</translation>
    </message>
    <message>
        <source>when it was created</source>
        <translation>创建时间</translation>
    </message>
    <message>
        <source>when its value last changed</source>
        <translation>值的最后修改时间</translation>
    </message>
    <message>
        <source>changes of the value: %1</source>
        <translation>值的更改次数：%1</translation>
    </message>
    <message>
        <source>changes of the children: %1</source>
        <translation>子节点的更改次数：%1</translation>
    </message>
    <message>
        <source>changes of the ACL: %1</source>
        <translation>ACL 的更改次数：%1</translation>
    </message>
    <message>
        <source>the session it goes with</source>
        <translation>它所跟随的会话</translation>
    </message>
    <message>
        <source>bytes of the value</source>
        <translation>值的字节数</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Readable</source>
        <translation>可读形式</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>原始值</translation>
    </message>
</context>
<context>
    <name>viv::StatPage</name>
    <message>
        <source>Stat</source>
        <translation>Stat</translation>
    </message>
    <message>
        <source>&amp;Other ephemerals of this session…</source>
        <translation>此会话的其他临时节点(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Copy all fields</source>
        <translation>复制所有字段(&amp;C)</translation>
    </message>
    <message>
        <source>Copy every field, readable and raw. Ctrl+C in the table copies one.</source>
        <translation>复制每个字段的可读形式和原始值。在表格中按 Ctrl+C 只复制一个。</translation>
    </message>
</context>
<context>
    <name>viv::StatusLine</name>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>PRODUCTION</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>已连接到 %1</translation>
    </message>
    <message>
        <source>no server to connect to</source>
        <translation>没有可连接的服务器</translation>
    </message>
    <message>
        <source>connecting…</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>no connection for %1, attempt %2</source>
        <translation>已断开 %1，第 %2 次尝试</translation>
    </message>
    <message>
        <source>the server has refused the identity: connect again with another one</source>
        <translation>服务器拒绝了该身份：请用其他身份重新连接</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>timeout %1</source>
        <translation>超时 %1</translation>
    </message>
    <message>
        <source>The session&apos;s timeout, as the server has granted it; %1 were asked for</source>
        <translation>服务器准予的会话超时；请求的是 %1</translation>
    </message>
    <message>
        <source>zxid %1</source>
        <translation>zxid %1</translation>
    </message>
    <message>
        <source>1 watch</source>
        <translation>1 个监视</translation>
    </message>
    <message>
        <source>%1 watches</source>
        <translation>%1 个监视</translation>
    </message>
    <message>
        <source>Znodes watched for the tree: %1</source>
        <translation>树所监视的节点：%1 个</translation>
    </message>
    <message>
        <source>%1 pending</source>
        <translation>%1 个未完成</translation>
    </message>
    <message>
        <source>Session %1, timeout %2 ms</source>
        <translation>会话 %1，超时 %2 ms</translation>
    </message>
</context>
<context>
    <name>viv::Table</name>
    <message>
        <source>Copy “%1”</source>
        <translation>复制“%1”</translation>
    </message>
    <message>
        <source>Copy the row</source>
        <translation>复制整行</translation>
    </message>
</context>
<context>
    <name>viv::Theatre</name>
    <message>
        <source>On the stage</source>
        <translation>舞台上的集群</translation>
    </message>
    <message>
        <source>Servers that vote</source>
        <translation>参与投票的服务器</translation>
    </message>
    <message>
        <source> servers</source>
        <translation> 台服务器</translation>
    </message>
    <message>
        <source>Servers without a vote</source>
        <translation>没有投票权的服务器</translation>
    </message>
    <message>
        <source> observers</source>
        <translation> 个观察者</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>过程</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>Epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>Synchronisation</source>
        <translation>同步</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>A simulated ensemble</source>
        <translation>模拟集群</translation>
    </message>
    <message>
        <source>Lab: %1</source>
        <translation>实验集群：%1</translation>
    </message>
    <message>
        <source>The lab is not open yet.</source>
        <translation>该实验集群尚未打开。</translation>
    </message>
    <message>
        <source>Show it to an audience (F5); Escape ends that</source>
        <translation>演示 (F5)，按 Esc 结束</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Whose lines are shown</source>
        <translation>显示哪些服务器</translation>
    </message>
    <message>
        <source>Connection: %1</source>
        <translation>连接：%1</translation>
    </message>
    <message>
        <source>It has been closed. Choose what comes on the stage now.</source>
        <translation>它已关闭。请选择接下来显示什么。</translation>
    </message>
    <message>
        <source>The note was removed.</source>
        <translation>已删除注释。</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>已写入 %1</translation>
    </message>
    <message>
        <source>Recording: %1</source>
        <translation>录制：%1</translation>
    </message>
    <message>
        <source>what was on the stage</source>
        <translation>舞台上的内容</translation>
    </message>
</context>
<context>
    <name>viv::TimeBar</name>
    <message>
        <source>To the start (Home)</source>
        <translation>回到开头 (Home)</translation>
    </message>
    <message>
        <source>A step back (Page up)</source>
        <translation>后退一步 (Page up)</translation>
    </message>
    <message>
        <source>Play, or pause (Space)</source>
        <translation>播放或暂停 (Space)</translation>
    </message>
    <message>
        <source>A step forwards (Page down)</source>
        <translation>前进一步 (Page down)</translation>
    </message>
    <message>
        <source>What a step is</source>
        <translation>每一步的单位</translation>
    </message>
    <message>
        <source>Step: message</source>
        <translation>每步一条消息</translation>
    </message>
    <message>
        <source>Step: state</source>
        <translation>每步一个状态</translation>
    </message>
    <message>
        <source>Step: round</source>
        <translation>每步一轮</translation>
    </message>
    <message>
        <source>Speed</source>
        <translation>速度</translation>
    </message>
    <message>
        <source>How much slower than it was: 1:100 makes a second of a hundredth</source>
        <translation>比实际慢多少：1:100 把百分之一秒放慢为一秒</translation>
    </message>
    <message>
        <source>Follow what happens now</source>
        <translation>跟随当前的进展</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>A note about this moment (Alt+N)</source>
        <translation>为此刻写注释 (Alt+N)</translation>
    </message>
    <message>
        <source>Alt+N</source>
        <translation>Alt+N</translation>
    </message>
    <message>
        <source>Alt+PgDown</source>
        <translation>Alt+PgDown</translation>
    </message>
    <message>
        <source>Alt+PgUp</source>
        <translation>Alt+PgUp</translation>
    </message>
</context>
<context>
    <name>viv::TlsPage</name>
    <message>
        <source>Use T&amp;LS</source>
        <translation>使用 T&amp;LS</translation>
    </message>
    <message>
        <source>Check that the certificate is for this &amp;host</source>
        <translation>检查证书是否属于此主机(&amp;H)</translation>
    </message>
    <message>
        <source>Trusted authorities</source>
        <translation>受信任的颁发机构</translation>
    </message>
    <message>
        <source>the authorities that this system trusts</source>
        <translation>此系统信任的颁发机构</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt *.cer *.p12)</source>
        <translation>证书 (*.pem *.crt *.cer *.p12)</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>none: the server does not ask for one</source>
        <translation>无：服务器不要求证书</translation>
    </message>
    <message>
        <source>Its key</source>
        <translation>它的密钥</translation>
    </message>
    <message>
        <source>in the certificate&apos;s file</source>
        <translation>在证书文件中</translation>
    </message>
    <message>
        <source>Keys (*.pem *.key)</source>
        <translation>密钥 (*.pem *.key)</translation>
    </message>
    <message>
        <source>Certificates in the &amp;files…</source>
        <translation>文件中的证书(&amp;F)…</translation>
    </message>
    <message>
        <source>Certificate of the ser&amp;ver…</source>
        <translation>服务器的证书(&amp;V)…</translation>
    </message>
    <message>
        <source>none: the key is not encrypted</source>
        <translation>无：密钥未加密</translation>
    </message>
    <message>
        <source>Password of the key</source>
        <translation>密钥的密码</translation>
    </message>
    <message>
        <source>Without this check, anyone with a certificate of the same authority can pose as the server and read what you send, passwords included.</source>
        <translation>不做此检查时，任何持有同一颁发机构所发证书的人都能冒充服务器，读取您发送的内容，包括密码。</translation>
    </message>
    <message>
        <source>T&amp;rusted (PEM)</source>
        <translation>受信任的机构 (PEM)(&amp;R)</translation>
    </message>
    <message>
        <source>C&amp;ertificate (PEM)</source>
        <translation>证书 (PEM)(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Key (PEM)</source>
        <translation>密钥 (PEM)(&amp;K)</translation>
    </message>
    <message>
        <source>Key&apos;s &amp;password</source>
        <translation>密钥的密码(&amp;P)</translation>
    </message>
</context>
<context>
    <name>viv::Transcript</name>
    <message>
        <source>Output of the shell</source>
        <translation>Shell 的输出</translation>
    </message>
    <message>
        <source>The output of commands appears here. Type help to list them; Tab completes commands and paths.</source>
        <translation>命令的输出会显示在这里。输入 help 可列出命令；Tab 可补全命令和路径。</translation>
    </message>
    <message>
        <source>error: %1</source>
        <translation>错误：%1</translation>
    </message>
    <message>
        <source>event: %1</source>
        <translation>事件：%1</translation>
    </message>
</context>
<context>
    <name>viv::TreeBar</name>
    <message>
        <source>About a branch</source>
        <translation>关于某个子树</translation>
    </message>
    <message>
        <source>Under way</source>
        <translation>正在进行</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
</context>
<context>
    <name>viv::TreeModel</name>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Children</source>
        <translation>子节点</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Modified</source>
        <translation>修改时间</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>创建时间</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>marked</source>
        <translation>已标记</translation>
    </message>
    <message>
        <source>pinned: watched</source>
        <translation>已固定：受监视</translation>
    </message>
    <message>
        <source>ephemeral: deleted when its session ends</source>
        <translation>临时：会话结束时删除</translation>
    </message>
    <message>
        <source>container: deleted after its last child</source>
        <translation>容器：最后一个子节点删除后自动删除</translation>
    </message>
    <message>
        <source>TTL: deleted when it has not changed for some time</source>
        <translation>TTL：一段时间没有更改后删除</translation>
    </message>
    <message>
        <source>sequential: its name ends in ten digits</source>
        <translation>顺序：名称以十位数字结尾</translation>
    </message>
    <message>
        <source>it has a quota</source>
        <translation>有配额</translation>
    </message>
    <message>
        <source>protected: its ACL does not let this connection in. Click the padlock, or press Enter, to authenticate</source>
        <translation>受保护：它的 ACL 不允许此连接访问。单击挂锁或按 Enter 进行认证</translation>
    </message>
    <message>
        <source>waiting for the server</source>
        <translation>正在等待服务器</translation>
    </message>
    <message>
        <source>sorting</source>
        <translation>正在排序</translation>
    </message>
    <message>
        <source>There is no %1: %2 has no child named “%3”. Check the spelling, or create it.</source>
        <translation>%1 不存在：%2 没有名为“%3”的子节点。请检查拼写，或创建它。</translation>
    </message>
    <message>
        <source>%1 is still ordered by name: it has more than %2 children, too many for this order.</source>
        <translation>%1 仍按名称排序：它有超过 %2 个子节点，无法采用此顺序。</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
</context>
<context>
    <name>viv::TreeView</name>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
</context>
<context>
    <name>viv::TunnelDialog</name>
    <message>
        <source>Unknown machine</source>
        <translation>未知的机器</translation>
    </message>
    <message>
        <source>SSH to %1</source>
        <translation>SSH 到 %1</translation>
    </message>
    <message>
        <source>The key of %1 is not known yet. Ask whoever runs that machine for its fingerprint, and trust the key only if both are the same. It is then added to known_hosts.</source>
        <translation>%1 的密钥尚未记录。请向该机器的管理员询问密钥指纹，只有两者一致时才信任该密钥。之后它会加入 known_hosts。</translation>
    </message>
    <message>
        <source>&amp;Trust this key</source>
        <translation>信任此密钥(&amp;T)</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>Fingerprint of the key</source>
        <translation>密钥的指纹</translation>
    </message>
</context>
<context>
    <name>viv::TunnelPage</name>
    <message>
        <source>Go through an &amp;SSH tunnel</source>
        <translation>经由 SSH 隧道(&amp;S)</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>私钥</translation>
    </message>
    <message>
        <source>those of ssh-agent and ~/.ssh</source>
        <translation>ssh-agent 和 ~/.ssh 中的私钥</translation>
    </message>
    <message>
        <source>Private keys (id_* *.pem *.key)</source>
        <translation>私钥 (id_* *.pem *.key)</translation>
    </message>
    <message>
        <source>a name, an address, or a Host of ~/.ssh/config</source>
        <translation>名称、地址，或 ~/.ssh/config 中的 Host</translation>
    </message>
    <message>
        <source>Machine of the tunnel</source>
        <translation>隧道经过的机器</translation>
    </message>
    <message>
        <source>as ssh&apos;s configuration says, or your own name</source>
        <translation>按 ssh 的配置，或您自己的用户名</translation>
    </message>
    <message>
        <source>User on that machine</source>
        <translation>该机器上的用户</translation>
    </message>
    <message>
        <source>as ssh&apos;s configuration says</source>
        <translation>按 ssh 的配置</translation>
    </message>
    <message>
        <source>Its SSH port</source>
        <translation>它的 SSH 端口</translation>
    </message>
    <message>
        <source>The system&apos;s ssh opens it, with your configuration, agent and known_hosts. A key that is not known is shown and asked about; one that has changed is refused. Hosts are looked up on that machine.</source>
        <translation>隧道由系统的 ssh 打开，使用您的配置、agent 和 known_hosts。遇到未知密钥时会显示并询问；密钥有变化则拒绝。主机名在那台机器上解析。</translation>
    </message>
    <message>
        <source>&amp;Machine</source>
        <translation>机器(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>SSH p&amp;ort</source>
        <translation>SSH 端口(&amp;O)</translation>
    </message>
    <message>
        <source>Private &amp;key</source>
        <translation>私钥(&amp;K)</translation>
    </message>
</context>
<context>
    <name>viv::UndoDialog</name>
    <message>
        <source>Undo what was written at %1?</source>
        <translation>撤销在 %1 写入的内容？</translation>
    </message>
    <message>
        <source>&amp;Undo it for 1 znode</source>
        <translation>撤销 1 个节点的写入(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo it for %1 znodes</source>
        <translation>撤销 %1 个节点的写入(&amp;U)</translation>
    </message>
    <message>
        <source>Znodes that were created are deleted; those that were overwritten get back their former value and ACL.</source>
        <translation>新创建的节点会被删除；被覆盖的节点会恢复原来的值和 ACL。</translation>
    </message>
    <message>
        <source>Give %1 the former ACLs?</source>
        <translation>把 %1 的 ACL 恢复原样？</translation>
    </message>
    <message>
        <source>Put %1 back?</source>
        <translation>放回 %1？</translation>
    </message>
    <message>
        <source>&amp;Give back 1 ACL</source>
        <translation>恢复 1 个 ACL(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Give back %1 ACLs</source>
        <translation>恢复 %1 个 ACL(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Put back 1 znode</source>
        <translation>放回 1 个节点(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Put back %1 znodes</source>
        <translation>放回 %1 个节点(&amp;P)</translation>
    </message>
    <message>
        <source>They are created again: versions, times and the numbers of sequential names start anew. Containers and znodes with a time to live come back as persistent ones, because servers do not tell which they are.</source>
        <translation>它们会重新创建：版本、时间和顺序名称的编号都重新开始。容器节点和带存活时间的节点会变成持久节点，因为服务器不会告知它们原来的类型。</translation>
    </message>
</context>
<context>
    <name>viv::ValueEditor</name>
    <message>
        <source>
The rest cannot be read. %1</source>
        <translation>
其余部分无法读取。%1</translation>
    </message>
    <message>
        <source>Value as text</source>
        <translation>以文本显示的值</translation>
    </message>
    <message>
        <source>Show &amp;all of it</source>
        <translation>显示全部(&amp;A)</translation>
    </message>
    <message>
        <source>Value as an outline of Java objects</source>
        <translation>以 Java 对象大纲显示的值</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>正在读取 %1…</translation>
    </message>
    <message>
        <source>%1, with a line too long to be shown whole: here is the beginning. Edit it in hex, or in a file.</source>
        <translation>%1，其中有一行太长，无法完整显示：这里是开头。请以十六进制或在文件中编辑。</translation>
    </message>
    <message>
        <source>%1: the beginning is shown. Show all of it to edit it.</source>
        <translation>%1：只显示了开头。要编辑它，请显示全部。</translation>
    </message>
    <message>
        <source>An outline: it cannot be edited.</source>
        <translation>大纲：不能编辑。</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Show the value as text (Alt+1)</source>
        <translation>以文本显示值 (Alt+1)</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Show the value&apos;s bytes in hex (Alt+2)</source>
        <translation>以十六进制显示值的字节 (Alt+2)</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>图片</translation>
    </message>
    <message>
        <source>Show the value as a picture (Alt+3)</source>
        <translation>以图片显示值 (Alt+3)</translation>
    </message>
    <message>
        <source>Java</source>
        <translation>Java</translation>
    </message>
    <message>
        <source>Show the Java objects in the value (Alt+4)</source>
        <translation>显示值中的 Java 对象 (Alt+4)</translation>
    </message>
    <message>
        <source>How the bytes are read: syntax, encoding, compression (Alt+R)</source>
        <translation>如何读取这些字节：语法、编码、压缩 (Alt+R)</translation>
    </message>
    <message>
        <source>How the bytes are read</source>
        <translation>如何读取这些字节</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Format the text, or check it (Alt+F)</source>
        <translation>整理文本格式，或检查它 (Alt+F)</translation>
    </message>
    <message>
        <source>Format the text, or check it</source>
        <translation>整理文本格式，或检查它</translation>
    </message>
    <message>
        <source>&amp;Indent</source>
        <translation>缩进(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Compact</source>
        <translation>紧凑(&amp;C)</translation>
    </message>
    <message>
        <source>C&amp;heck for errors</source>
        <translation>检查错误(&amp;H)</translation>
    </message>
    <message>
        <source>Show it as it is &amp;stored</source>
        <translation>按存储的原样显示(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Syntax</source>
        <translation>语法(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Encoding</source>
        <translation>编码(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Compression</source>
        <translation>压缩(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Forget the choice for %1</source>
        <translation>忘记对 %1 的选择(&amp;F)</translation>
    </message>
    <message>
        <source>A choice is remembered for %1</source>
        <translation>已为 %1 记住一种选择</translation>
    </message>
    <message>
        <source>Read as</source>
        <translation>读取为</translation>
    </message>
    <message>
        <source>Left as it is: it would have a line of %1, too long to be shown.</source>
        <translation>保持原样：否则会有一行长达 %1，无法显示。</translation>
    </message>
    <message>
        <source>No errors: this is valid %1.</source>
        <translation>没有错误：这是有效的 %1。</translation>
    </message>
    <message>
        <source>Not saved: this was valid %1, and your edit makes it invalid. %2 Save again to write it anyway.</source>
        <translation>未保存：这原本是有效的 %1，您的编辑使其无效。%2 再次保存将强制写入。</translation>
    </message>
</context>
<context>
    <name>viv::VotePanel</name>
    <message>
        <source>Votes</source>
        <translation>选票</translation>
    </message>
    <message>
        <source>%1 votes for %2</source>
        <translation>%1 投给 %2</translation>
    </message>
    <message>
        <source>no vote: an observer</source>
        <translation>观察者，不投票</translation>
    </message>
    <message>
        <source>Each</source>
        <translation>各得</translation>
    </message>
    <message>
        <source>For %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>a majority</source>
        <translation>已过半</translation>
    </message>
    <message>
        <source>%1 of %2 needed</source>
        <translation>%1 票，需要 %2 票</translation>
    </message>
    <message>
        <source>Elected</source>
        <translation>选举结果</translation>
    </message>
    <message>
        <source>Predicted</source>
        <translation>预测</translation>
    </message>
    <message>
        <source>Votes, as each server has them</source>
        <translation>各服务器的选票</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>投票者</translation>
    </message>
    <message>
        <source>for</source>
        <translation>投给</translation>
    </message>
    <message>
        <source>zxid</source>
        <translation>zxid</translation>
    </message>
    <message>
        <source>epoch</source>
        <translation>纪元</translation>
    </message>
    <message>
        <source>round</source>
        <translation>轮次</translation>
    </message>
    <message>
        <source>group %1 agrees</source>
        <translation>第 %1 组同意</translation>
    </message>
    <message>
        <source>%1 of %2 groups: a majority</source>
        <translation>%2 组中有 %1 组：已过半</translation>
    </message>
    <message>
        <source>%1 of %2 groups, %3 are needed</source>
        <translation>%2 组中有 %1 组，需要 %3 组</translation>
    </message>
</context>
<context>
    <name>viv::Welcome</name>
    <message>
        <source>Vivarium</source>
        <translation>Vivarium</translation>
    </message>
    <message>
        <source>A console for ZooKeeper, with the server inside.</source>
        <translation>ZooKeeper 控制台，内置服务器。</translation>
    </message>
    <message>
        <source>Start a &amp;lab</source>
        <translation>启动实验集群(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;New lab…</source>
        <translation>新建实验集群(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Saved labs…</source>
        <translation>已保存的实验集群(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Connect…</source>
        <translation>连接(&amp;C)…</translation>
    </message>
    <message>
        <source>To any ZooKeeper, by its hosts and ports</source>
        <translation>按主机和端口连接到任意 ZooKeeper</translation>
    </message>
    <message>
        <source>%1 (production)</source>
        <translation>%1（生产环境）</translation>
    </message>
    <message>
        <source>and %1 more, by Ctrl+K</source>
        <translation>另有 %1 个，按 Ctrl+K 查找</translation>
    </message>
    <message>
        <source>Three servers on this machine, at 2181, 2182 and 2183</source>
        <translation>在本机运行三台服务器，端口 2181、2182 和 2183</translation>
    </message>
    <message>
        <source>“%1”, as you left it</source>
        <translation>“%1”，与您离开时一样</translation>
    </message>
    <message>
        <source>&amp;Open a recording…</source>
        <translation>打开录制文件(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Watch an election</source>
        <translation>观看选举(&amp;W)</translation>
    </message>
    <message>
        <source>Lessons and simulated servers, in the classroom</source>
        <translation>课堂里有课程和模拟服务器</translation>
    </message>
</context>
<context>
    <name>viv::WriteDialog</name>
    <message>
        <source>C&amp;opy 1 znode</source>
        <translation>复制 1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>C&amp;opy %1 znodes</source>
        <translation>复制 %1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>M&amp;ove 1 znode</source>
        <translation>移动 1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>M&amp;ove %1 znodes</source>
        <translation>移动 %1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>Imp&amp;ort 1 znode</source>
        <translation>导入 1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>Imp&amp;ort %1 znodes</source>
        <translation>导入 %1 个节点(&amp;O)</translation>
    </message>
    <message>
        <source>Copy to %1?</source>
        <translation>复制到 %1？</translation>
    </message>
    <message>
        <source>Move to %1?</source>
        <translation>移动到 %1？</translation>
    </message>
    <message>
        <source>Import to %1?</source>
        <translation>导入到 %1？</translation>
    </message>
    <message>
        <source>%1 as it is there, and as it is to be written</source>
        <translation>%1：现有内容与将要写入的内容</translation>
    </message>
    <message>
        <source>Finish the m&amp;ove</source>
        <translation>完成移动(&amp;O)</translation>
    </message>
    <message>
        <source>The source changed, so nothing was written and this plan was updated. Changed: %1.</source>
        <translation>源已发生变化，因此未写入任何内容，计划已更新。发生变化的节点：%1。</translation>
    </message>
    <message>
        <source>The ACLs of the source are applied. Znodes with a restricted ACL: %1.</source>
        <translation>将应用源的 ACL。ACL 受限的节点：%1 个。</translation>
    </message>
    <message>
        <source>Without an identity that these ACLs name, you may be unable to read the znodes or to undo this.</source>
        <translation>如果没有这些 ACL 中指定的身份，你可能无法读取这些节点，也无法撤销此操作。</translation>
    </message>
    <message>
        <source>The source is deleted after it has been copied.</source>
        <translation>复制完成后将删除源节点。</translation>
    </message>
    <message>
        <source>The znodes that are left out remain at the source, and so do their ancestors. The rest of the source is deleted after it has been copied.</source>
        <translation>被略过的节点及其祖先节点将保留在源位置。其余源节点将在复制完成后删除。</translation>
    </message>
    <message>
        <source>Continue even if the &amp;source changes again</source>
        <translation>即使源再次变化也继续(&amp;S)</translation>
    </message>
    <message>
        <source>Checking the source for changes…</source>
        <translation>正在检查源是否有变化…</translation>
    </message>
    <message>
        <source>Nothing was written, because the source could not be read again. %1</source>
        <translation>无法重新读取源，因此未写入任何内容。%1</translation>
    </message>
</context>
<context>
    <name>viv::ZnodeEdit</name>
    <message>
        <source>%1 was not saved. %2</source>
        <translation>未保存 %1。%2</translation>
    </message>
    <message>
        <source>%1 was not saved: another client changed it during each of %2 attempts.</source>
        <translation>%1 未保存：%2 次尝试期间，它每次都被其他客户端修改。</translation>
    </message>
</context>
<context>
    <name>viv::ZnodePanel</name>
    <message>
        <source>Znodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>not there</source>
        <translation>不存在</translation>
    </message>
    <message>
        <source>ephemeral</source>
        <translation>临时</translation>
    </message>
    <message>
        <source>ephemeral: %1</source>
        <translation>临时：%1</translation>
    </message>
    <message>
        <source>watch: %1</source>
        <translation>监视：%1</translation>
    </message>
    <message>
        <source>There are none now.</source>
        <translation>现在没有节点。</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
</context>
<context>
    <name>viv::ZxidChart</name>
    <message>
        <source>The progress of each server appears here once the lab runs.</source>
        <translation>实验集群运行后，这里会显示各服务器的进度。</translation>
    </message>
    <message>
        <source>epoch %1</source>
        <translation>纪元 %1</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>Lag and state of each server over the last minute</source>
        <translation>最近一分钟每台服务器的落后量和状态</translation>
    </message>
    <message>
        <source>The lines show how many transactions each server is behind the leader. The bands show each server&apos;s state. Elections are shaded.</source>
        <translation>曲线表示每台服务器落后 Leader 多少个事务。色带表示每台服务器的状态。选举用阴影标出。</translation>
    </message>
    <message>
        <source>Lag behind the leader (transactions)</source>
        <translation>落后 Leader 的事务数</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>已同步</translation>
    </message>
    <message>
        <source>server %1</source>
        <translation>服务器 %1</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
</context>
</TS>
