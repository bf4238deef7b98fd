<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.nonos.mesh</groupId>
    <artifactId>sovereign-mesh</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>meshctl-core</artifactId>
  <name>meshctl: what the commands do</name>

  <dependencies>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-admin-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-zone</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nonos.mesh</groupId>
      <artifactId>mesh-platform</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jgit</groupId>
      <artifactId>org.eclipse.jgit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.zxing</groupId>
      <artifactId>core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.methvin</groupId>
      <artifactId>directory-watcher</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jsoup</groupId>
      <artifactId>jsoup</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../../../docker</directory>
        <targetPath>org/nonos/mesh/ctl/run</targetPath>
        <includes>
          <include>*-options</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
