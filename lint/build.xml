<?xml version="1.0" encoding="UTF-8"?>
<!--
  Decides which Java sources Error Prone, NullAway and the formatter have to look at, and records which have passed
  (docs/what-is-checked-when.md). The parent's pom.xml calls these targets.

  A subject is the main sources of a module, its tests, or the format of all sources. Its digest covers everything that the
  result depends on. It is due unless the file passed/SUBJECT.txt has this digest.
-->
<project name="lint" basedir=".." xmlns:if="ant:if" xmlns:unless="ant:unless">

  <property name="work" location="${project.build.directory}/lint"/>

  <!-- The folder of the parent can have any name, also that of a module. -->
  <condition property="module" value="no-module">
    <equals arg1="${packaging}" arg2="pom"/>
  </condition>
  <basename property="module" file="${project.build.directory}/.."/>

  <!-- Sets SUBJECT.digest, and SUBJECT.due if the subject has to be looked at; SUBJECT.drawn if it is in turn. -->
  <macrodef name="decide">
    <attribute name="subject"/>
    <attribute name="sources" description="patterns of files, from the root of the project"/>
    <attribute name="tools" description="what else the result depends on, in any words"/>
    <sequential>
      <sort id="@{subject}.files">
        <fileset dir="${basedir}" includes="@{sources}"/>
      </sort>
      <pathconvert property="@{subject}.names" refid="@{subject}.files" pathsep=" " dirsep="/">
        <map from="${basedir}" to=""/>
      </pathconvert>
      <echo file="${work}/@{subject}.tools" message="@{tools} ${@{subject}.names}" encoding="UTF-8"/>
      <concat destfile="${work}/@{subject}.all" binary="true">
        <file file="${work}/@{subject}.tools"/>
        <resources refid="@{subject}.files"/>
      </concat>
      <checksum file="${work}/@{subject}.all" algorithm="SHA-256" property="@{subject}.digest"/>
      <delete file="${work}/@{subject}.all" quiet="true"/>
      <echo file="${work}/@{subject}.digest" message="${@{subject}.digest}&#10;"/>

      <!-- The JDK is in no digest, so each subject is also looked at in one of 32 builds. -->
      <echo file="${work}/@{subject}.lot" message="@{subject} ${lockstep.turn}"/>
      <checksum file="${work}/@{subject}.lot" algorithm="SHA-256" property="@{subject}.lot"/>
      <condition property="@{subject}.drawn">
        <or>
          <equals arg1="${lockstep.turn}" arg2="all"/>
          <matches string="${@{subject}.lot}" pattern="^0[0-7]"/>
        </or>
      </condition>
      <condition property="@{subject}.due">
        <or>
          <isset property="@{subject}.drawn"/>
          <not>
            <filesmatch file1="${work}/@{subject}.digest" file2="${basedir}/lint/passed/@{subject}.txt"/>
          </not>
        </or>
      </condition>
    </sequential>
  </macrodef>

  <!-- Is called when nobody has complained about a subject. -->
  <macrodef name="keep">
    <attribute name="subject"/>
    <sequential>
      <copy file="${work}/@{subject}.digest" tofile="${basedir}/lint/passed/@{subject}.txt" overwrite="true"
            if:true="${lockstep.keep}"/>
    </sequential>
  </macrodef>

  <!-- Writes the compiler's option for one set of sources into compiler.properties. -->
  <macrodef name="before">
    <attribute name="set" description="main or test"/>
    <attribute name="classpath"/>
    <attribute name="classes"/>
    <sequential>
      <!-- An annotation in a module that this one uses can make a call here wrong. -->
      <pathconvert property="@{set}.modules" pathsep=",">
        <path path="@{classpath}"/>
        <regexpmapper from="([^/]+)/target/[^/]+$" to="\1/src/main/java/**/*.java" handledirsep="true"/>
      </pathconvert>
      <pathconvert property="@{set}.libraries" pathsep=" ">
        <path path="@{classpath}"/>
        <regexpmapper from="/[0-9][^/]*/([^/]+\.jar)$" to="\1" handledirsep="true"/>
      </pathconvert>
      <decide subject="${module}-@{set}" sources="${module}/src/@{set}/java/**/*.java,${@{set}.modules}"
              tools="${lint.tools} ${lint.options} ${@{set}.libraries}"/>

      <!-- Maven takes no empty option, so there is one that changes nothing. -->
      <propertyfile file="${work}/compiler.properties">
        <entry key="lint.@{set}" value="${lint.options}" if:set="${module}-@{set}.due"/>
        <entry key="lint.@{set}" value="-implicit:class" unless:set="${module}-@{set}.due"/>
      </propertyfile>

      <!-- Maven compiles nothing if the classes are up to date, even if they were made without Error Prone. -->
      <condition property="@{set}.unseen">
        <or>
          <isset property="${module}-@{set}.drawn"/>
          <and>
            <isset property="${module}-@{set}.due"/>
            <not>
              <filesmatch file1="${work}/${module}-@{set}.digest" file2="${work}/@{set}.seen"/>
            </not>
          </and>
        </or>
      </condition>
      <delete file="${work}/@{set}.seeing"/>
      <sequential if:set="@{set}.unseen">
        <delete dir="@{classes}" includes="**/*.class" quiet="true"/>
        <copy file="${work}/${module}-@{set}.digest" tofile="${work}/@{set}.seeing"/>
      </sequential>
    </sequential>
  </macrodef>

  <macrodef name="after">
    <attribute name="set"/>
    <sequential>
      <move file="${work}/@{set}.seeing" tofile="${work}/@{set}.seen" failonerror="false" quiet="true"/>
      <available file="${module}/src/@{set}/java" property="@{set}.exists"/>
      <keep subject="${module}-@{set}" if:set="@{set}.exists"/>
    </sequential>
  </macrodef>

  <target name="before-compiling">
    <before set="main" classpath="${classpath.main}" classes="${classes.main}"/>
    <before set="test" classpath="${classpath.test}" classes="${classes.test}"/>
  </target>

  <target name="after-compiling">
    <after set="main" unless:true="${maven.main.skip}"/>
    <after set="test" unless:true="${maven.test.skip}"/>
  </target>

  <!-- Writes into formatter.properties whether the formatter has anything to do. -->
  <target name="before-formatting">
    <decide subject="format" sources="*/src/*/java/**/*.java" tools="${lint.tools}"/>
    <property name="format.due" value="true" if:set="format"/>
    <propertyfile file="${work}/formatter.properties">
      <entry key="format.java.skip" value="false" if:set="format.due"/>
      <entry key="format.java.skip" value="true" unless:set="format.due"/>
    </propertyfile>
  </target>

  <!-- With -Dformat, the digest is that of the sources before they were formatted. -->
  <target name="after-formatting" unless="format">
    <available file="${project.build.directory}/java-format.txt" property="format.checked"/>
    <keep subject="format" if:set="format.checked"/>
  </target>
</project>
