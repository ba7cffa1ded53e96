# Builds Mini Dynamo from its sources. The image contains only what is needed to run it.
# MVNW_REPOURL: the URL of a Maven repository from which to download Maven, if Apache's servers
# cannot be reached.
# VERSION: the version of a release.
# COMMIT: the commit of the sources, whose history is not copied into the build.

FROM docker.io/library/eclipse-temurin:25-jdk AS build
ARG MVNW_REPOURL
WORKDIR /src

# Building an almost empty program downloads the dependencies into a separate layer, which is reused until they change.
COPY mvnw pom.xml ./
COPY .mvn/ .mvn/
RUN mkdir -p src/main/java && echo 'class Empty {}' > src/main/java/Empty.java \
    && sh mvnw --batch-mode -q -Dmaven.test.skip=true -Dexec.skip=true package \
    && rm -rf src target

COPY src/ src/
COPY course/Dynamo.java course/Carts.java course/
COPY docs/course.md docs/
ARG VERSION
ARG COMMIT
RUN sh mvnw --batch-mode -q -Dmaven.test.skip=true ${VERSION:+-Drevision=$VERSION} ${COMMIT:+-Dgit.commit.id.abbrev=$COMMIT} package \
    && java -Djarmode=tools -jar target/mini-dynamo.jar extract --layers --destination /layers
# A Java runtime with only the modules that the program uses.
RUN jlink --add-modules java.se,jdk.charsets,jdk.management,jdk.unsupported --strip-java-debug-attributes --no-header-files \
        --no-man-pages --compress zip-6 --output /java
# The commands have a cache of their own. It is only valid with the options in docker/mini-dynamo, and with the jars' times.
RUN mkdir /app /commands && cp -a /layers/*/. /app && install -m 0755 src/build/with-cache /commands \
    && java src/build/CommandCache.java /commands/commands.jsa /app/mini-dynamo.jar \
        /java/bin/java @/src/src/main/resources/java.options -XX:+UseSerialGC


# The operating system of the Java image, without Java.
FROM docker.io/library/eclipse-temurin:25-jre AS system
RUN rm -rf /opt/java /usr/share/doc /usr/share/fonts /usr/share/i18n /usr/share/locale /usr/share/man /var/cache/* /var/lib/apt/lists/*


FROM scratch
COPY --from=system / /
COPY --from=build /java /opt/java
ENV PATH=/opt/java/bin:/usr/bin:/bin LANG=C.UTF-8
WORKDIR /app
COPY deploy/copy-folder.sh docker/healthy docker/compose.json docker/one-container.json src/main/resources/java.options ./
COPY docker/mini-dynamo /usr/bin/
# A download of the sources may have lost the permissions of its files.
RUN chmod 0755 healthy /usr/bin/mini-dynamo && chmod 0644 copy-folder.sh compose.json one-container.json java.options \
    && cp compose.json nodes.json
COPY --from=build /layers/dependencies/ ./
COPY --from=build /layers/spring-boot-loader/ ./
COPY --from=build /layers/snapshot-dependencies/ ./
COPY --from=build /layers/application/ ./
COPY --from=build /commands/ ./
# Java's cache of classes and method profiles, with which servers start faster, and nodes reach their speed sooner.
RUN java -cp mini-dynamo.jar dev.minidynamo.cli.launch.ClassCacheRecorder mini-dynamo.jar start.aot
RUN mkdir -m 0700 /data && chown 10001:10001 /data
USER 10001:10001
VOLUME /data
# Without a command, the container runs the nodes and the dashboard: docker run -p 127.0.0.1:8080:8080 mini-dynamo --nodes=5
ENTRYPOINT ["mini-dynamo"]
