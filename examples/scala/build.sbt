name := "shop"
scalaVersion := "3.3.7" // sbt also needs Scaladoc, which is not to be had in 3.3.9
crossScalaVersions := Seq("2.13.18", "3.3.7")

val swellVersion = "0.13.0-SNAPSHOT"
val pekkoVersion = "1.1.3"

resolvers += Resolver.mavenLocal
libraryDependencies ++= Seq(
  "org.apache.pekko" %% "pekko-cluster-typed" % pekkoVersion,
  "org.apache.pekko" %% "pekko-serialization-jackson" % pekkoVersion,
  "org.apache.pekko" %% "pekko-http-core" % "1.1.0",
  "ch.qos.logback" % "logback-classic" % "1.6.10")

// sbt takes the newest version of each module, so Swell must not bring its own.
val chosenByYou = Seq("org.scala-lang", "org.apache.pekko") ++
  Seq("core", "dataformat", "datatype", "module").map("com.fasterxml.jackson." + _)
libraryDependencies += ("io.swell" % "swell-pekko" % swellVersion)
  .excludeAll(chosenByYou.map(ExclusionRule(_)): _*)
excludeDependencies += "org.lz4" % "lz4-java" // Swell brings its maintained fork

assembly / assemblyMergeStrategy := {
  case "version.conf" => MergeStrategy.concat
  case file if file.endsWith("module-info.class") || file.endsWith("/MANIFEST.MF") => MergeStrategy.discard
  case file => MergeStrategy.defaultMergeStrategy(file)
}

assembly / assemblyOutputPath := target.value / s"shop_${scalaBinaryVersion.value}.jar"
run / fork := true
