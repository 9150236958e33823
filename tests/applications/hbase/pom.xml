<!-- The logger comes first, so that it overrides the one that Hadoop depends on. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>vivarium</groupId>
  <artifactId>hbase</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
    <dependency><groupId>org.apache.hbase</groupId><artifactId>hbase-server</artifactId><version>2.6.4-hadoop3</version></dependency>
  </dependencies>
</project>
