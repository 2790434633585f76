// The build of examples/play with Play 2.9's plugin for sbt, for .ci/play.
enablePlugins(PlayMinimalJava)
disablePlugins(PlayLayoutPlugin)
scalaVersion := "2.13.18"
libraryDependencies += guice
Compile / doc / sources := Nil

val swellVersion = "0.13.0-SNAPSHOT"
resolvers += Resolver.mavenLocal
libraryDependencies += "com.typesafe.akka" %% "akka-cluster-typed" % play.core.PlayVersion.akkaVersion
val chosenByPlay = Seq("org.scala-lang", "com.typesafe.akka") ++
  Seq("core", "dataformat", "datatype", "module").map("com.fasterxml.jackson." + _)
libraryDependencies += ("io.swell" % "swell" % swellVersion)
  .excludeAll(chosenByPlay.map(ExclusionRule(_)): _*)
