<!-- The logger comes first, so that it overrides the one that BookKeeper depends on. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>vivarium</groupId>
  <artifactId>bookkeeper</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
    <dependency><groupId>org.apache.bookkeeper</groupId><artifactId>bookkeeper-server</artifactId><version>4.17.3</version></dependency>
  </dependencies>
</project>
