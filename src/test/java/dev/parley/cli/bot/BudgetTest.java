package dev.parley.cli.bot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BudgetTest {

  @Test
  void a_webhook_gets_a_quarter_and_the_token_all_that_is_left() {
    Budget budget = new Budget(100);

    assertThat(budget.tryTake("hook", 25)).isTrue();
    assertThat(budget.tryTake("hook", 1)).isFalse();
    assertThat(budget.tryTake(Budget.TOKEN, 75)).isTrue();
    assertThat(budget.tryTake("other", 1)).isFalse();
    budget.release("hook", 25);
    assertThat(budget.tryTake("other", 25)).isTrue();
  }
}
