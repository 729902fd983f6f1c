/// Optional: the bot also runs on the class path.
module org.example.bot {
  requires dev.parley;
  requires io.reactivex.rxjava3;
  requires io.vertx.core;
  requires vertx.rx.java3;

  exports org.example.bot;
}
