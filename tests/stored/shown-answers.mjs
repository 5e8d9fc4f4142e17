// Reads what a quiz shows of a reader's answers. These functions run in the page, on its `[data-item]` elements.

/** Each question's id, the ids of its options as they're shown, and the chosen ones with their result. */
export function describeQuestions(questions) {
  const values = (inputs) => [...inputs].map((input) => input.value).join(" ");
  return questions.map((question) => ({
    id: question.dataset.item,
    options: values(question.querySelectorAll(".fl-choices input")),
    chosen: values(question.querySelectorAll(".fl-choices input:checked")) || null,
    result: question.dataset.chosen ?? null,
  }));
}

/** Each exercise's id, its timeline, and whether that meets the goal. */
export function describeExercises(questions) {
  const exercises = questions.filter((question) => question.querySelector(".fl-change"));
  return exercises.map((exercise) => ({
    id: exercise.dataset.item,
    text: exercise.querySelector("textarea").value,
    meetsGoal: exercise.querySelector(".fl-so-far[data-right=true]") !== null,
  }));
}
